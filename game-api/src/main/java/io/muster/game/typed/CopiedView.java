package io.muster.game.typed;

import io.muster.game.typed.wire.RunWriter;

/** A view with slots of its own, and the tick at which each slot has changed last. */
final class CopiedView implements View
{
    final int[] slots;
    final int[] stamps;

    private boolean isChanged;

    /** @param stamps may be null if the base is always 0. */
    CopiedView(final int[] slots, final int[] stamps)
    {
        this.slots = slots;
        this.stamps = stamps;
    }

    void update(final int tick, final int[] visible)
    {
        isChanged = false;
        for (int slot = 0; slot < slots.length; slot++)
        {
            if (slots[slot] != visible[slot])
            {
                slots[slot] = visible[slot];
                stamps[slot] = tick;
                isChanged = true;
            }
        }
    }

    @Override
    public boolean isChanged()
    {
        return isChanged;
    }

    @Override
    public int baseFor(final int ack)
    {
        return ack;
    }

    @Override
    public int putRuns(final RunWriter writer, final int base, final int from, final int endMax)
    {
        return writer.putRuns(slots, stamps, base, from, slots.length, endMax);
    }
}

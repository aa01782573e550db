package io.muster.game.typed;

/** The state as some players see it, with the tick at which each slot has changed last. */
final class View
{
    final int[] slots;
    final int[] stamps;

    /** True if the last {@link #update} has changed a slot. */
    boolean isChanged;

    View(final int count)
    {
        slots = new int[count];
        stamps = new int[count];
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
}

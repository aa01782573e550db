package io.muster.game.typed.wire;

import org.agrona.DirectBuffer;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/** The parts of the newest delta that has begun to arrive. */
final class ArrivingDelta
{
    private final RunReader reader = new RunReader();
    private final Map<Integer, DirectBuffer> parts = new TreeMap<>();
    private int tick;
    private int base;

    /** 0 until the last part has arrived. */
    private int count;

    void add(final int newTick, final int newBase, final int number, final DirectBuffer part)
    {
        if (newTick < tick)
        {
            return;
        }

        if (newTick != tick || newBase != base)
        {
            parts.clear();
            tick = newTick;
            base = newBase;
            count = 0;
        }

        parts.put(number, part);
        count = (part.getByte(0) & GameShape.LAST_PART) == 0 ? count : number + 1;
    }

    /** Applies the delta if it is complete and advances the slots of a tick. Returns the tick of the slots. */
    int applyTo(final int[] slots, final int slotsTick)
    {
        if (count == 0 || parts.size() < count || base > slotsTick || tick <= slotsTick)
        {
            return slotsTick;
        }

        if (base == 0)
        {
            Arrays.fill(slots, 0);
        }

        for (final DirectBuffer part : parts.values())
        {
            reader.wrap(part, 1, part.capacity() - 1).getVarint();
            reader.getVarint();
            reader.getRuns(slots, slots.length);
        }

        parts.clear();
        return tick;
    }
}

package io.muster.game.typed;

import io.muster.game.typed.wire.RunReader;
import io.muster.game.typed.wire.RunWriter;

/** The states of the last ticks. */
final class History
{
    /** By the tick modulo the length. A tick is 0 until its place is used. */
    private final int[] ticks;
    private final int[][] states;

    History(final int length, final int slots)
    {
        ticks = new int[length];
        states = new int[length][slots];
    }

    void add(final int tick, final int[] slots)
    {
        for (int i = 0; i < ticks.length; i++)
        {
            // A host that has fallen behind skips ticks.
            ticks[i] = ticks[i] <= tick - ticks.length ? 0 : ticks[i];
        }

        if (ticks.length > 0)
        {
            ticks[tick % ticks.length] = tick;
            System.arraycopy(slots, 0, states[tick % ticks.length], 0, slots.length);
        }
    }

    /** Returns the state whose tick is nearest to a given one, or null if there is none. */
    int[] at(final int tick)
    {
        int best = -1;
        for (int i = 0; i < ticks.length; i++)
        {
            if (ticks[i] != 0 && (best < 0 || Math.abs((long)ticks[i] - tick) < Math.abs((long)ticks[best] - tick)))
            {
                best = i;
            }
        }

        return best < 0 ? null : states[best];
    }

    void write(final RunWriter writer)
    {
        writer.putEnded(ticks);
        for (final int[] state : states)
        {
            writer.putEnded(state);
        }
    }

    void read(final RunReader reader)
    {
        reader.getEnded(ticks);
        for (final int[] state : states)
        {
            reader.getEnded(state);
        }
    }
}

package io.muster.game.typed;

import io.muster.game.typed.wire.RunReader;
import io.muster.game.typed.wire.RunWriter;

import java.util.Arrays;
import java.util.BitSet;

/**
 * The state of the last tick without the fields that nobody sees, and the tick at which each slot has changed last.
 * <p>
 * The slots are divided into <i>segments</i> at both ends of each part that can be hidden. So a view shows a segment
 * either whole or not at all.
 */
final class PublishedState
{
    /** A block of slots has the latest of their stamps, so that the search for changes skips a large quiet array. */
    private static final int BLOCK_BITS = 6;
    private static final int BLOCK_MASK = (1 << BLOCK_BITS) - 1;

    final int[] slots;

    /** By the first slot of a segment, the first slot of the next segment. */
    final int[] ends;

    /** By the first slot of a segment, the latest of its stamps. */
    final int[] segmentStamps;

    /** By slot, the first slot of its segment. */
    private final int[] starts;
    private final int[] stamps;
    private final int[] blockStamps;
    private final boolean[] areSecret;

    PublishedState(final Sightlines sightlines, final int count)
    {
        slots = new int[count];
        ends = new int[count];
        segmentStamps = new int[count];
        starts = new int[count];
        stamps = new int[count];
        blockStamps = new int[(count >> BLOCK_BITS) + 1];
        areSecret = new boolean[count];
        sightlines.visitSecrets((from, to) -> Arrays.fill(areSecret, from, to, true));
        final BitSet borders = new BitSet();
        borders.set(count);
        sightlines.visitHideable((from, to) ->
        {
            borders.set(from);
            borders.set(to);
        });
        for (int start = 0; start < count; start = ends[start])
        {
            ends[start] = borders.nextSetBit(start + 1);
            Arrays.fill(starts, start, ends[start], start);
        }
    }

    void update(final int tick, final int[] state)
    {
        for (int slot = 0; slot < slots.length; slot++)
        {
            if (slots[slot] != state[slot] && !areSecret[slot])
            {
                slots[slot] = state[slot];
                stamp(slot, tick);
            }
        }
    }

    private void stamp(final int slot, final int tick)
    {
        stamps[slot] = tick;
        blockStamps[slot >> BLOCK_BITS] = Math.max(blockStamps[slot >> BLOCK_BITS], tick);
        segmentStamps[starts[slot]] = Math.max(segmentStamps[starts[slot]], tick);
    }

    /** Returns the first slot of a range that has changed after a tick; otherwise the end of the range. */
    int nextChanged(final int from, final int to, final int base)
    {
        int slot = from;
        while (slot < to && stamps[slot] <= base)
        {
            slot = blockStamps[slot >> BLOCK_BITS] <= base ? (slot | BLOCK_MASK) + 1 : slot + 1;
        }

        return Math.min(slot, to);
    }

    /** Writes the slots as their difference from a state, which is mostly the same. */
    void write(final RunWriter writer, final int[] state)
    {
        writer.beginRuns();
        for (int slot = 0; slot < slots.length; slot++)
        {
            if (slots[slot] != state[slot] && !areSecret[slot])
            {
                writer.putSlot(slot, slots[slot] ^ state[slot], Integer.MAX_VALUE);
            }
        }

        writer.putByte(0).putByte(0).putEnded(stamps);
    }

    void read(final RunReader reader, final int[] state)
    {
        reader.getEnded(slots);
        reader.getEnded(stamps);
        Arrays.fill(blockStamps, 0);
        Arrays.fill(segmentStamps, 0);
        for (int slot = 0; slot < slots.length; slot++)
        {
            slots[slot] ^= areSecret[slot] ? 0 : state[slot];
            stamp(slot, stamps[slot]);
        }
    }
}

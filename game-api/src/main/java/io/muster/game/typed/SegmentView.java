package io.muster.game.typed;

import io.muster.game.typed.wire.RunReader;
import io.muster.game.typed.wire.RunWriter;

import java.util.Arrays;

/**
 * The segments of a {@link PublishedState} that a view shows, and those that it has ceased to show lately.
 * <p>
 * A delta has the whole of a segment that has appeared after its base. Of a segment that has disappeared it has only a
 * zero in the first slot, which is the id of an entity or the mark of a hidden field. So a client may have old values
 * in slots that it no longer reads.
 */
final class SegmentView implements View, Sightlines.Hiding
{
    private static final int SETTLED = 0;
    private static final int CAPACITY_MIN = 16;

    private final PublishedState published;

    /** The first slot of each segment, in ascending order. */
    private int[] starts = new int[0];

    /** The tick at which a segment has appeared, minus the tick at which it has disappeared, or {@link #SETTLED}. */
    private int[] ticks = new int[0];
    private int count;

    /** The view forgets what has appeared or disappeared up to this tick. */
    private int settledTick;
    private boolean isChanged;

    /** While this view is being built: the view of the last tick, and the next of its segments and of all slots. */
    private SegmentView earlier;
    private int earlierIndex;
    private int nextSlot;
    private int tick;

    SegmentView(final PublishedState published)
    {
        this.published = published;
    }

    /** Starts to build the view of a tick. {@link #hide} follows in ascending order, and then {@link #replace}. */
    void follow(final SegmentView earlierView, final int newTick, final int ack)
    {
        earlier = earlierView;
        earlierIndex = 0;
        nextSlot = 0;
        tick = newTick;
        count = 0;
        settledTick = Math.max(earlier.settledTick, Math.min(ack, tick - 1));
        isChanged = false;
    }

    @Override
    public void hide(final int from, final int to)
    {
        for (; nextSlot < from; nextSlot = published.ends[nextSlot])
        {
            dropBefore(nextSlot);
            final boolean isKnown = earlierIndex < earlier.count && earlier.starts[earlierIndex] == nextSlot;
            final int since = isKnown && earlier.ticks[earlierIndex] >= 0 ? earlier.ticks[earlierIndex] : tick;
            earlierIndex += isKnown ? 1 : 0;
            isChanged |= since == tick || published.segmentStamps[nextSlot] == tick;
            add(nextSlot, since <= settledTick ? SETTLED : since);
        }

        nextSlot = to;
    }

    /** Notes that the remaining segments of the earlier view before a slot are not shown. */
    private void dropBefore(final int slot)
    {
        for (; earlierIndex < earlier.count && earlier.starts[earlierIndex] < slot; earlierIndex++)
        {
            final int goneTick = earlier.ticks[earlierIndex] >= 0 ? tick : -earlier.ticks[earlierIndex];
            isChanged |= goneTick == tick;
            if (goneTick > settledTick)
            {
                add(earlier.starts[earlierIndex], -goneTick);
            }
        }
    }

    /** Finishes the view, and copies it into another view. */
    void replace(final SegmentView target)
    {
        hide(published.slots.length, published.slots.length);
        dropBefore(published.slots.length);
        target.reserve(count);
        System.arraycopy(starts, 0, target.starts, 0, count);
        System.arraycopy(ticks, 0, target.ticks, 0, count);
        target.count = count;
        target.settledTick = settledTick;
        target.isChanged = isChanged;
    }

    private void add(final int start, final int since)
    {
        reserve(count + 1);
        starts[count] = start;
        ticks[count++] = since;
    }

    private void reserve(final int capacity)
    {
        if (capacity > starts.length)
        {
            starts = Arrays.copyOf(starts, Math.max(CAPACITY_MIN, 2 * capacity));
            ticks = Arrays.copyOf(ticks, starts.length);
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
        return ack < settledTick ? 0 : ack;
    }

    @Override
    public int putRuns(final RunWriter writer, final int base, final int from, final int endMax)
    {
        writer.beginRuns();
        final int found = Arrays.binarySearch(starts, 0, count, from);
        for (int i = found >= 0 ? found : Math.max(0, -found - 2); i < count; i++)
        {
            final int start = starts[i];
            if (ticks[i] >= 0 && (base == 0 || ticks[i] > base || published.segmentStamps[start] > base))
            {
                final int end = published.ends[start];
                final int stop = putSegment(writer, ticks[i] > base, base, Math.max(from, start), end, endMax);
                if (stop < end)
                {
                    return stop;
                }
            }
            else if (base > 0 && -ticks[i] > base && start >= from && !writer.putSlot(start, 0, endMax))
            {
                return start;
            }
        }

        return published.slots.length;
    }

    private int putSegment(
        final RunWriter writer, final boolean isNew, final int base, final int from, final int end, final int endMax)
    {
        for (int slot = from; slot < end; slot++)
        {
            slot = isNew || base == 0 ? slot : published.nextChanged(slot, end, base);
            if (slot < end && (base > 0 || published.slots[slot] != 0) &&
                !writer.putSlot(slot, published.slots[slot], endMax))
            {
                return slot;
            }
        }

        return end;
    }

    /** Writes for each segment its distance from the last, whose lowest bit says that a tick follows. */
    void write(final RunWriter writer)
    {
        writer.putVarint(settledTick).putVarint(count);
        for (int i = 0; i < count; i++)
        {
            final int gap = starts[i] - (i == 0 ? 0 : published.ends[starts[i - 1]]);
            writer.putVarint(gap << 1 | (ticks[i] == SETTLED ? 0 : 1));
            if (ticks[i] != SETTLED)
            {
                writer.putVarint(Math.abs(ticks[i]) - settledTick << 1 | (ticks[i] < 0 ? 1 : 0));
            }
        }
    }

    void read(final RunReader reader)
    {
        settledTick = reader.getVarint();
        count = 0;
        for (int left = reader.getVarint(); left > 0; left--)
        {
            final int gap = reader.getVarint();
            final int age = (gap & 1) == 0 ? 0 : reader.getVarint();
            add((gap >>> 1) + (count == 0 ? 0 : published.ends[starts[count - 1]]),
                age == 0 ? SETTLED : (settledTick + (age >>> 1)) * ((age & 1) == 0 ? 1 : -1));
        }
    }
}

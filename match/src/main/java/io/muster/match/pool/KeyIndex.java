package io.muster.match.pool;

import io.muster.match.ticket.Ticket;

/**
 * The tickets of a pool by bucket and key, with a cursor that visits the nearest ones that its {@link #bits} select.
 * Tickets with equal keys form a run, which is visited oldest first.
 */
final class KeyIndex
{
    /** A distance that includes other buckets too. */
    static final double EVERYWHERE = -1;
    private static final int KEY_BITS = 44;
    private static final double ROUNDING = 1e-9;
    /** Words of unselected tickets that count as one unit of work. */
    private static final int WORDS_PER_WORK = 4;
    private static final int UNKNOWN = -2;

    final TicketOrder order = new TicketOrder();
    final TicketBits bits;
    private int[] runStarts = {};
    private int center;
    private double reach;
    /** The next selected index on each side; -1 at the end, and {@link #UNKNOWN} until it is needed. */
    private int up;
    private int down;
    private int lastUp;
    private int lastDown;
    private long skippedWords;
    private long updates;

    KeyIndex(final int stages)
    {
        bits = new TicketBits(stages);
    }

    void append(final Ticket ticket, final long bucket)
    {
        final long key = Double.doubleToLongBits(ticket.key + 0.0);
        order.append(ticket, bucket << KEY_BITS | (key < 0 ? ~key : key | Long.MIN_VALUE) >>> Long.SIZE - KEY_BITS);
    }

    /** Numbers the tickets of an {@link #order} that has been updated, sets their bits, and marks them as known. */
    void update()
    {
        updates++;
        runStarts = runStarts.length < order.tickets.length ? new int[order.tickets.length] : runStarts;
        bits.clear(order.count, order.tickets.length);
        for (int i = 0; i < order.count; i++)
        {
            order.tickets[i].index = i;
            order.tickets[i].isChanged = false;
            runStarts[i] = i > 0 && order.ranks[i] == order.ranks[i - 1] ? runStarts[i - 1] : i;
            bits.add(order.tickets[i], i);
        }
        bits.includeHigherStages();
    }

    /** Returns a number that changes whenever the indexes of the tickets do. */
    long updates()
    {
        return updates;
    }

    long work()
    {
        return skippedWords / WORDS_PER_WORK;
    }

    /**
     * Begins to visit the tickets around one, itself included.
     *
     * @param skipsOlderEquals true to begin at the ticket itself, false at the oldest one with its key.
     */
    void seek(final Ticket ticket, final double distanceMax, final boolean skipsOlderEquals)
    {
        center = ticket.index;
        reach = distanceMax;
        lastUp = (skipsOlderEquals ? center : runStarts[center]) - 1;
        up = UNKNOWN;
        down = runBelow(center);
    }

    /** True if at least a number of older tickets with the key of a waiting one still wait. Ends a visit. */
    boolean hasOlderEquals(final Ticket ticket, final int count)
    {
        bits.selectAll(0);
        bits.selectRegions(TicketBits.ANY, false);
        center = ticket.index;
        reach = 0;
        int at = center;
        for (int left = count; left > 0 && at >= runStarts[center]; left--)
        {
            at = below(at - 1);
        }
        return at >= runStarts[center];
    }

    /** Returns the index of the next nearest ticket, or -1. */
    int next()
    {
        up = up == UNKNOWN ? above(lastUp + 1, order.count) : up;
        down = down == UNKNOWN ? nextBelow() : down;
        if (down >= 0 && (up < 0 || isBetter(down, up)))
        {
            lastDown = down;
            down = UNKNOWN;
            return lastDown;
        }
        if (up < 0)
        {
            return -1;
        }
        lastUp = up;
        up = UNKNOWN;
        return lastUp;
    }

    private int nextBelow()
    {
        final int following = runStarts[lastDown + 1] == runStarts[lastDown] ? above(lastDown + 1, center) : -1;
        return following >= 0 && runStarts[following] == runStarts[lastDown] ? following : runBelow(lastDown);
    }

    private int runBelow(final int index)
    {
        final int last = below(runStarts[index] - 1);
        return last < 0 || runStarts[last] == last ? last : above(runStarts[last], center);
    }

    /** Returns the first selected index from one on that is within reach, or -1. It gives up at the word of an end. */
    private int above(final int index, final int end)
    {
        for (int from = Math.max(index, bits.lowestWaiting()); from < end; from = (from | Long.SIZE - 1) + 1)
        {
            final long word = bits.word(from >> 6) >>> from;
            final int at = word == 0 ? from : from + Long.numberOfTrailingZeros(word);
            final boolean isNear = isNear(center, at, reach);
            if (word != 0 || !isNear)
            {
                return isNear ? at : -1;
            }
            skippedWords++;
        }
        return -1;
    }

    private int below(final int index)
    {
        for (int from = index; from >= bits.lowestWaiting(); from = (from & -Long.SIZE) - 1)
        {
            final long word = bits.word(from >> 6) << ~from;
            final int at = word == 0 ? from : from - Long.numberOfLeadingZeros(word);
            final boolean isNear = isNear(center, at, reach);
            if (word != 0 || !isNear)
            {
                return isNear ? at : -1;
            }
            skippedWords++;
        }
        return -1;
    }

    private boolean isBetter(final int lower, final int higher)
    {
        final double advantage = keyAt(higher) + keyAt(lower) - 2 * keyAt(center);
        return advantage > 0 || advantage == 0 && order.tickets[lower].createdMs < order.tickets[higher].createdMs;
    }

    /** Returns the farthest index within a distance of one, in the direction 1 or -1. */
    int endOfReach(final int index, final double distanceMax, final int direction)
    {
        int near = index;
        int far = direction > 0 ? order.count : -1;
        while (Math.abs(far - near) > 1)
        {
            final int middle = (near + far) / 2;
            if (isNear(index, middle, distanceMax))
            {
                near = middle;
            }
            else
            {
                far = middle;
            }
        }
        return near;
    }

    /** Keys are rounded in the order, so the distance has a margin. */
    boolean isNear(final int one, final int other, final double distanceMax)
    {
        return distanceMax == EVERYWHERE || (order.ranks[one] ^ order.ranks[other]) >>> KEY_BITS == 0 &&
            (distanceMax == Double.POSITIVE_INFINITY || Math.abs(keyAt(one) - keyAt(other)) <= distanceMax +
            ROUNDING * (Math.abs(keyAt(one)) + distanceMax));
    }

    double keyAt(final int index)
    {
        final long key = order.ranks[index] << Long.SIZE - KEY_BITS;
        return Double.longBitsToDouble(key < 0 ? key & Long.MAX_VALUE : ~key);
    }
}

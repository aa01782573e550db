package io.muster.match.pool;

import io.muster.match.ticket.Ticket;

/**
 * The tickets of a pool by bucket and key, with a cursor that visits the nearest ones first. Tickets with equal keys
 * form a run, which is visited oldest first.
 */
final class KeyIndex
{
    /** A distance that includes other buckets too. */
    static final double EVERYWHERE = -1;
    private static final int KEY_BITS = 44;
    private static final double ROUNDING = 1e-9;

    final TicketOrder order = new TicketOrder();
    /** Links that skip matched tickets. Both are shifted by one, so that they have an end on each side. */
    private int[] above = {};
    private int[] below = {};
    private int[] runStarts = {};
    /** A copy of the regions of each ticket, so that a search skips others without a cache miss. */
    private int[] regions = {};
    private int center;
    private double reach;
    private int up;
    private int down;
    private boolean skipsOlderEquals;

    void append(final Ticket ticket, final long bucket)
    {
        final long bits = Double.doubleToLongBits(ticket.key + 0.0);
        order.append(ticket, bucket << KEY_BITS | (bits < 0 ? ~bits : bits | Long.MIN_VALUE) >>> Long.SIZE - KEY_BITS);
    }

    void update()
    {
        order.update((ticket) -> {});
        if (runStarts.length < order.tickets.length)
        {
            runStarts = new int[order.tickets.length];
            regions = new int[runStarts.length];
            above = new int[runStarts.length + 2];
            below = new int[above.length];
        }
        for (int i = 0; i < order.count; i++)
        {
            order.tickets[i].index = i;
            runStarts[i] = i > 0 && order.ranks[i] == order.ranks[i - 1] ? runStarts[i - 1] : i;
        }
        for (int i = 0; i < order.count + 2; i++)
        {
            above[i] = i;
            below[i] = i;
        }
    }

    /** Marks for a search the tickets that can meet a changed one, up to a distance in the order. */
    void markNeighbours(final double window, final int distanceMax)
    {
        for (int direction = -1; direction <= 1; direction += 2)
        {
            int changed = -1;
            for (int i = direction > 0 ? 0 : order.count - 1; i >= 0 && i < order.count; i += direction)
            {
                final Ticket ticket = order.tickets[i];
                changed = ticket.isChanged ? i : changed;
                ticket.mustSearch |= changed >= 0 && Math.abs(changed - i) <= distanceMax &&
                    isNear(changed, i, window);
                ticket.isChanged &= direction < 0;
            }
        }
    }

    /** Skips a ticket from now on. */
    void take(final Ticket ticket)
    {
        above[ticket.index + 1] = ticket.index + 2;
        below[ticket.index + 1] = ticket.index;
    }

    void setRegions(final Ticket ticket)
    {
        regions[ticket.index] = ticket.regions;
    }

    /** Returns the ticket at an index if it has one of some regions, or else null. */
    Ticket ticketIn(final int index, final int anyRegions)
    {
        return anyRegions == -1 || (regions[index] & anyRegions) != 0 ? order.tickets[index] : null;
    }

    private static int follow(final int[] links, final int index)
    {
        int at = index + 1;
        while (links[at] != at)
        {
            links[at] = links[links[at]];
            at = links[at];
        }
        return at - 1;
    }

    /** Begins to visit the tickets around one, itself included. */
    void seek(final Ticket ticket, final double distanceMax)
    {
        center = ticket.index;
        reach = distanceMax;
        up = follow(above, skipsOlderEquals ? ticket.index : runStarts[ticket.index]);
        down = runBelow(ticket.index);
    }

    /** Sets whether visits begin at a ticket itself, or at the oldest one with its key. */
    void skipOlderEquals(final boolean skips)
    {
        skipsOlderEquals = skips;
    }

    /** True if at least a number of older tickets with the key of a waiting one still wait. */
    boolean hasOlderEquals(final Ticket ticket, final int count)
    {
        int at = runStarts[ticket.index] - 1;
        for (int left = count; left > 0; left--)
        {
            if (ticket.index - at <= left)
            {
                return false;
            }
            at = follow(above, at + 1);
        }
        return at < ticket.index;
    }

    private int runBelow(final int index)
    {
        final int last = follow(below, runStarts[index] - 1);
        return last < 0 ? last : follow(above, runStarts[last]);
    }

    /** Returns the index of the next nearest ticket, or -1. */
    int next()
    {
        final int higher = up < order.count && isNear(center, up, reach) ? up : -1;
        final int lower = down;
        if (lower >= 0 && isNear(center, lower, reach) && (higher < 0 || isBetter(lower, higher)))
        {
            final int following = follow(above, down + 1);
            down = following < order.count && runStarts[following] == runStarts[down] ? following : runBelow(down);
            return lower;
        }
        up = higher < 0 ? up : follow(above, up + 1);
        return higher;
    }

    private boolean isBetter(final int lower, final int higher)
    {
        final double advantage = keyAt(higher) + keyAt(lower) - 2 * keyAt(center);
        return advantage > 0 || advantage == 0 && order.tickets[lower].createdMs < order.tickets[higher].createdMs;
    }

    /** Keys are rounded in the order, so the distance has a margin. */
    private boolean isNear(final int one, final int other, final double distanceMax)
    {
        return distanceMax == EVERYWHERE || (order.ranks[one] ^ order.ranks[other]) >>> KEY_BITS == 0 &&
            (distanceMax == Double.POSITIVE_INFINITY || Math.abs(keyAt(one) - keyAt(other)) <= distanceMax +
            ROUNDING * (Math.abs(keyAt(one)) + distanceMax));
    }

    private double keyAt(final int index)
    {
        final long bits = order.ranks[index] << Long.SIZE - KEY_BITS;
        return Double.longBitsToDouble(bits < 0 ? bits & Long.MAX_VALUE : ~bits);
    }
}

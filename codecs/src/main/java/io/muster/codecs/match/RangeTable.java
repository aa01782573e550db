package io.muster.codecs.match;

import io.muster.codecs.BooleanType;
import io.muster.codecs.QueueChangedDecoder;
import io.muster.codecs.QueueChangedEncoder;

/**
 * The ranges of a queue in one epoch. The owner of a ticket is a function of this table and the ticket's point.
 * <p>
 * Splits, merges and replacements move tickets gradually. The previous ranges first keep 75 % of the tickets, then 50,
 * 25 and 0. Each step is a new epoch. Allocates nothing.
 */
public final class RangeTable
{
    /** Time between two steps of a move. */
    public static final long STEP_MS = 1_000;
    private static final int STEP_PERCENT = 25;
    private static final int PERCENT = 100;

    private final Ranges current = new Ranges();
    private final Ranges previous = new Ranges();
    private long epoch;
    private int previousPercent;
    /** One bit for each range whose owner agrees to a merge. */
    private int agreements;

    /** Creates a table with one range, which has no owner. */
    public RangeTable()
    {
        reset();
    }

    public void reset()
    {
        current.clear();
        current.add(Long.MIN_VALUE, 0);
        previous.clear();
        epoch = 0;
        previousPercent = 0;
        agreements = 0;
    }

    public Ranges current()
    {
        return current;
    }

    /** Returns the ranges from which tickets are moving; empty if none are. */
    public Ranges previous()
    {
        return previous;
    }

    public long epoch()
    {
        return epoch;
    }

    public int previousPercent()
    {
        return previousPercent;
    }

    public boolean isMoving()
    {
        return previousPercent > 0;
    }

    /** True if any tickets are routed to a node. */
    public boolean has(final int nodeId)
    {
        return current.has(nodeId) || previous.has(nodeId);
    }

    /** Returns the node that owns a point, or 0 while no match node is up. */
    public int ownerOf(final long point)
    {
        final Ranges ranges = isMoving() && Math.floorMod(TextHash.mix(point), PERCENT) < previousPercent ? previous :
            current;
        return ranges.nodeId(ranges.rangeOf(point));
    }

    /** True if a range can begin at a point. */
    public boolean maySplit(final long point)
    {
        return !isMoving() && current.count() < Ranges.COUNT_MAX && current.low(current.rangeOf(point)) < point;
    }

    /** Begins to move the upper part of a range to another node. */
    public void split(final long point, final int nodeId)
    {
        final int range = current.rangeOf(point);
        beginMove();
        current.clear();
        for (int i = 0; i < previous.count(); i++)
        {
            current.add(previous.low(i), previous.nodeId(i));
            if (i == range)
            {
                current.add(point, nodeId);
            }
        }
    }

    /** Records the agreement of a node to a merge. If two neighbours agree, the lower one begins to take over. */
    public void agreeToMerge(final int nodeId, final boolean agrees)
    {
        for (int i = 0; i < current.count(); i++)
        {
            if (current.nodeId(i) == nodeId)
            {
                agreements = agrees ? agreements | 1 << i : agreements & ~(1 << i);
            }
        }
        final int pairs = agreements & agreements >>> 1;
        if (pairs != 0)
        {
            final int lower = Integer.numberOfTrailingZeros(pairs);
            replace(current.nodeId(lower + 1), current.nodeId(lower));
        }
    }

    /** True if a node has agreed to a merge in this epoch. */
    public boolean agreesToMerge(final int nodeId)
    {
        for (int i = 0; i < current.count(); i++)
        {
            if (current.nodeId(i) == nodeId && (agreements & 1 << i) != 0)
            {
                return true;
            }
        }
        return false;
    }

    /** Begins to move all ranges of a node to another. */
    public void replace(final int nodeId, final int byNodeId)
    {
        beginMove();
        current.copy(previous, nodeId, byNodeId);
    }

    /** Gives the ranges of a lost node to another at once. */
    public void takeOver(final int nodeId, final int byNodeId)
    {
        current.copy(current, nodeId, byNodeId);
        previous.copy(previous, nodeId, byNodeId);
        nextEpoch();
    }

    /** Moves the next quarter of the tickets. */
    public void step()
    {
        previousPercent -= STEP_PERCENT;
        if (!isMoving())
        {
            previous.clear();
        }
        nextEpoch();
    }

    private void beginMove()
    {
        previous.copy(current, 0, 0);
        previousPercent = PERCENT;
        step();
    }

    private void nextEpoch()
    {
        epoch++;
        agreements = 0;
    }

    /** Writes the table into a message. */
    public void encode(final QueueChangedEncoder message)
    {
        final QueueChangedEncoder.RangesEncoder ranges = message.epoch(epoch).previousPercent((short)previousPercent)
            .rangesCount(current.count());
        for (int i = 0; i < current.count(); i++)
        {
            ranges.next().low(current.low(i)).nodeId(current.nodeId(i)).agreesToMerge((agreements & 1 << i) != 0 ?
                BooleanType.TRUE : BooleanType.FALSE);
        }
        final QueueChangedEncoder.PreviousEncoder earlier = message.previousCount(previous.count());
        for (int i = 0; i < previous.count(); i++)
        {
            earlier.next().low(previous.low(i)).nodeId(previous.nodeId(i));
        }
    }

    /** Reads the table from a message of the master. */
    public void decode(final QueueChangedDecoder message)
    {
        epoch = message.epoch();
        previousPercent = message.previousPercent();
        agreements = 0;
        current.clear();
        for (final QueueChangedDecoder.RangesDecoder range : message.ranges())
        {
            agreements |= range.agreesToMerge() == BooleanType.TRUE ? 1 << current.count() : 0;
            current.add(range.low(), range.nodeId());
        }
        previous.clear();
        for (final QueueChangedDecoder.PreviousDecoder range : message.previous())
        {
            previous.add(range.low(), range.nodeId());
        }
    }
}

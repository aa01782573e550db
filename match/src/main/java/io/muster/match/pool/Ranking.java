package io.muster.match.pool;

import io.muster.match.rule.PartnerOrder;
import io.muster.match.rule.RuleSet;
import io.muster.match.ticket.Ticket;

import java.util.List;

/**
 * Visits the selected tickets within reach of an anchor in the order of the sort rules, then by age, then by nearest
 * key. All of them take part, however large the pool is. Most searches need only the first few, so it selects a batch
 * of the best with a heap, and a larger batch when that is used up.
 */
final class Ranking
{
    private static final int BATCH_GROWTH = 4;
    /** Tickets that count as one unit of work when they are only compared. */
    private static final int COMPARISONS_PER_WORK = 16;

    private final KeyIndex index;
    private final SortColumn[] columns;
    /** True if the first sort rule prefers near keys, so that a scan can stop at a distance. */
    private final boolean isByKey;
    private final int firstBatch;
    /** While a batch is selected, a heap with the worst first. Then the batch, best first. */
    private int[] batch = {};
    private int batchMax;
    private int count;
    private int position;
    /** The last ticket of the previous batch, or -1. */
    private int last;
    private int center;
    private int lowest;
    private int highest;
    private long skippedBeforeMs;
    private long comparisons;

    Ranking(final RuleSet rules, final KeyIndex index)
    {
        this.index = index;
        final List<PartnerOrder> orders = rules.algorithm.orders();
        columns = orders.stream().map((order) -> new SortColumn(order, index)).toArray(SortColumn[]::new);
        isByKey = !orders.isEmpty() && orders.get(0).prefersNearest(rules.algorithm.key());
        firstBatch = BATCH_GROWTH * rules.playersMax();
    }

    /** True if the sort rules ask for the order in which a {@link KeyIndex} visits tickets anyway. */
    boolean isOrderOfKeys()
    {
        return isByKey && columns.length == 1;
    }

    long work()
    {
        return comparisons / COMPARISONS_PER_WORK;
    }

    /** @param skipsOlderEquals true if tickets that are older than the anchor come last among those of equal rank. */
    void begin(final Ticket anchor, final double reach, final boolean skipsOlderEquals)
    {
        for (final SortColumn column : columns)
        {
            comparisons += column.begin(anchor);
        }
        center = anchor.index;
        lowest = index.endOfReach(center, reach, -1);
        highest = index.endOfReach(center, reach, 1);
        skippedBeforeMs = skipsOlderEquals ? anchor.createdMs : Long.MIN_VALUE;
        last = -1;
        select(index.order.count <= Candidates.BATCH_MAX ? Candidates.BATCH_MAX + 1 : firstBatch);
    }

    /** Returns the index of the next best ticket, or -1. */
    int next()
    {
        if (position == batchMax)
        {
            last = batch[position - 1];
            select(BATCH_GROWTH * batchMax);
        }
        return position < count ? batch[position++] : -1;
    }

    private void select(final int size)
    {
        batchMax = size;
        batch = batch.length < size ? new int[size] : batch;
        count = 0;
        position = 0;
        for (int from = center; from <= highest && !isTooFar(from); from = (from | Long.SIZE - 1) + 1)
        {
            offer(from, Math.min(highest, from | Long.SIZE - 1));
        }
        for (int to = center - 1; to >= lowest && !isTooFar(to); to = (to & -Long.SIZE) - 1)
        {
            offer(Math.max(lowest, to & -Long.SIZE), to);
        }
        for (int left = count - 1; left > 0; left--)
        {
            final int worst = batch[0];
            sink(batch[left], left);
            batch[left] = worst;
        }
    }

    private boolean isTooFar(final int at)
    {
        return isByKey && count == batchMax && columns[0].rankAt(at) > columns[0].rankAt(batch[0]);
    }

    /** Offers the selected tickets between two indexes of one word to the heap. */
    private void offer(final int from, final int to)
    {
        long word = index.bits.word(from >> 6) & -1L << from & -1L >>> ~to;
        comparisons += 1 + Long.bitCount(word);
        double worstRank = worstRank();
        for (; word != 0; word &= word - 1)
        {
            final int at = from & -Long.SIZE | Long.numberOfTrailingZeros(word);
            if ((columns.length == 0 || columns[0].rankAt(at) <= worstRank) &&
                (count < batchMax || isBefore(at, batch[0])) && (last < 0 || isBefore(last, at)))
            {
                add(at);
                worstRank = worstRank();
            }
        }
    }

    private double worstRank()
    {
        return count < batchMax || columns.length == 0 ? Double.POSITIVE_INFINITY : columns[0].rankAt(batch[0]);
    }

    private void add(final int at)
    {
        if (count == batchMax)
        {
            sink(at, count);
            return;
        }
        int slot = count++;
        for (; slot > 0 && isBefore(batch[(slot - 1) / 2], at); slot = (slot - 1) / 2)
        {
            batch[slot] = batch[(slot - 1) / 2];
        }
        batch[slot] = at;
    }

    /** Replaces the worst ticket of a heap. */
    private void sink(final int at, final int size)
    {
        int slot = 0;
        for (int child = 1; child < size; child = 2 * slot + 1)
        {
            child += child + 1 < size && isBefore(batch[child], batch[child + 1]) ? 1 : 0;
            if (isBefore(batch[child], at))
            {
                break;
            }
            batch[slot] = batch[child];
            slot = child;
        }
        batch[slot] = at;
    }

    private boolean isBefore(final int one, final int other)
    {
        for (final SortColumn column : columns)
        {
            final double rank = column.rankAt(one);
            final double otherRank = column.rankAt(other);
            if (rank != otherRank)
            {
                return rank < otherRank;
            }
        }
        final long oneMs = index.order.tickets[one].createdMs;
        final long otherMs = index.order.tickets[other].createdMs;
        if (oneMs != otherMs)
        {
            return oneMs < otherMs == (oneMs < skippedBeforeMs == otherMs < skippedBeforeMs);
        }
        final double offset = index.keyAt(one) - index.keyAt(center);
        final double otherOffset = index.keyAt(other) - index.keyAt(center);
        return offset == otherOffset ? one < other :
            Math.abs(offset) == Math.abs(otherOffset) ? offset > 0 : Math.abs(offset) < Math.abs(otherOffset);
    }
}

package io.muster.match.queue;

import io.muster.codecs.RangeAction;
import io.muster.codecs.match.RangeTable;

import java.util.Arrays;

/** Decides when the range of a node should be split or merged. */
public final class RangeLoad
{
    public static final long INTERVAL_MS = 1_000;
    private static final int FLOODED_INTERVALS = 3;
    private static final int IDLE_SHARE = 8;
    private static final long FLAPPING_MS = 300_000;
    private static final int PATIENCE_MAX = 16;

    /** The points of the latest arrivals. */
    private final long[] sample = new long[256];
    private final MatchSettings settings;
    private long arrivals;
    private long arrivalsBefore;
    private long rate;
    private int floodedIntervals;
    private long idleMs;
    private long sinceAgreementMs = FLAPPING_MS;
    private int patience = 1;

    public RangeLoad(final MatchSettings settings)
    {
        this.settings = settings;
    }

    public void onArrival(final long point)
    {
        sample[(int)(arrivals++ & sample.length - 1)] = point;
    }

    /** Returns the new tickets of the last interval. */
    public long rate()
    {
        return rate;
    }

    /**
     * Ends an interval.
     *
     * @return the change to ask the master for, or null.
     */
    public RangeAction decide(final RangeTable table, final int nodeId, final int waiting)
    {
        rate = arrivals - arrivalsBefore;
        arrivalsBefore = arrivals;
        sinceAgreementMs += INTERVAL_MS;
        final boolean isSettled = !table.isMoving() && table.has(nodeId);
        floodedIntervals = isSettled && (waiting > settings.splitTickets || rate > settings.splitRate) ?
            floodedIntervals + 1 : 0;
        idleMs = isSettled && waiting <= settings.splitTickets / IDLE_SHARE && rate <= settings.splitRate / IDLE_SHARE ?
            idleMs + INTERVAL_MS : 0;
        if (floodedIntervals >= FLOODED_INTERVALS)
        {
            floodedIntervals = 0;
            // A split soon after a merge makes the next merge wait longer.
            patience = sinceAgreementMs < FLAPPING_MS ? Math.min(PATIENCE_MAX, 2 * patience) : patience;
            sinceAgreementMs = FLAPPING_MS;
            return RangeAction.SPLIT;
        }
        final boolean agrees = table.current().count() > 1 && idleMs >= patience * settings.mergeAfterMs;
        sinceAgreementMs = agrees ? 0 : sinceAgreementMs;
        return agrees == table.agreesToMerge(nodeId) ? null : agrees ? RangeAction.AGREE_TO_MERGE :
            RangeAction.REFUSE_TO_MERGE;
    }

    /** Returns the median of the latest arrivals in the node's ranges, or the lowest point if there were none. */
    public long median(final RangeTable table, final int nodeId)
    {
        final long[] points = Arrays.stream(sample).limit(arrivals).filter((point) -> table.ownerOf(point) == nodeId)
            .sorted().toArray();
        return points.length == 0 ? Long.MIN_VALUE : points[points.length / 2];
    }
}

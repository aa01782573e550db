package io.muster.benchmarks.match;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/** The ledger of a long run. Its public fields are the checkpoint, which is written after each simulated hour. */
final class BillionState
{
    static final int WAIT_UNIT_MS = 5;

    public long total;
    public long submitted;
    public long matched;
    public long timedOut;
    public long lost;
    public long twice;
    public long refused;
    public long splits;
    public long merges;
    public double seconds;
    /** Counts by wait in units of 5 ms, and by quality per mille. */
    public long[] waits = new long[12_100];
    public long[] qualities = new long[1_001];
    public List<SimulatedHour> hours = new ArrayList<>();
    public List<WaitingTicket> waiting = List.of();
    /** The range table as a message; null before the first hour. */
    public byte[] ranges;
    /** The tickets from {@link #firstId} on that have an outcome. */
    private final BitSet decided = new BitSet();
    private long firstId;

    record SimulatedHour(double ticketsPerSecond, int ranges, long waitP50Ms, long waitP99Ms)
    {
    }

    record WaitingTicket(long id, long createdMs, double skill)
    {
    }

    void beginHour()
    {
        firstId = waiting.stream().mapToLong(WaitingTicket::id).min().orElse(submitted);
        decided.clear();
        decided.set(0, (int)(submitted - firstId));
        waiting.forEach((ticket) -> decided.clear((int)(ticket.id - firstId)));
    }

    long nextId()
    {
        return submitted++;
    }

    void onMatched(final long id, final long waitMs)
    {
        decide(id);
        matched++;
        waits[(int)((waitMs + WAIT_UNIT_MS - 1) / WAIT_UNIT_MS)]++;
    }

    void onTimedOut(final long id, final boolean wasInPool)
    {
        decide(id);
        timedOut += wasInPool ? 1 : 0;
        lost += wasInPool ? 0 : 1;
    }

    private void decide(final long id)
    {
        if (id < firstId || decided.get((int)(id - firstId)))
        {
            twice++;
        }
        else
        {
            decided.set((int)(id - firstId));
        }
    }

    void endHour(final List<WaitingTicket> stillWaiting)
    {
        waiting = stillWaiting;
        waiting.forEach((ticket) -> decide(ticket.id));
        lost += submitted - firstId - decided.cardinality();
    }

    /** Returns the index at which counts reach a percentile. */
    static int percentile(final long[] counts, final double percent)
    {
        double left = Arrays.stream(counts).sum() * percent / 100 - counts[0];
        int index = 0;
        while (left > 0)
        {
            left -= counts[++index];
        }
        return index;
    }
}

package io.muster.node.metrics;

/** Measures the time from the duty cycle in which a node sends a command to the master's acknowledgement. */
public final class CommandLatency
{
    /** Maximum number of duty cycles with open commands. Later commands get the time of the last of these cycles. */
    static final int CYCLES_MAX = 4_096;

    private final DurationHistogram histogram;
    private final long[] lastSeqs = new long[CYCLES_MAX];
    private final long[] timesNs = new long[CYCLES_MAX];
    private int first;
    private int count;
    private long sentSeq;
    private long measuredSeq;

    public CommandLatency(final DurationHistogram histogram)
    {
        this.histogram = histogram;
    }

    /** Begins an incarnation. Its first command is not measured, since a registration waits for a cluster to start. */
    public void reset()
    {
        count = 0;
        sentSeq = 1;
        measuredSeq = 1;
    }

    /** Starts the time of all new commands up to a number. */
    public void onSent(final long nowNs, final long lastSeq)
    {
        if (lastSeq > sentSeq)
        {
            if (count < CYCLES_MAX)
            {
                timesNs[(first + count) % CYCLES_MAX] = nowNs;
                count++;
            }
            lastSeqs[(first + count - 1) % CYCLES_MAX] = lastSeq;
            sentSeq = lastSeq;
        }
    }

    /** Returns the age of the oldest open command, or 0. */
    public long waitedNs(final long nowNs)
    {
        return count == 0 ? 0 : nowNs - timesNs[first];
    }

    public void onApplied(final long nowNs, final long appliedSeq)
    {
        while (count > 0 && measuredSeq < appliedSeq)
        {
            final long seq = Math.min(appliedSeq, lastSeqs[first]);
            histogram.record(nowNs - timesNs[first], seq - measuredSeq);
            measuredSeq = seq;
            if (seq == lastSeqs[first])
            {
                first = (first + 1) % CYCLES_MAX;
                count--;
            }
        }
    }
}

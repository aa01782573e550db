package io.muster.bots.phase;

import org.HdrHistogram.Histogram;

import java.util.concurrent.TimeUnit;

/**
 * Round trips of inputs in each phase of a run. An input belongs to the phase in which it was sent, so that one that a
 * fault delays until its end still counts for the fault.
 */
public final class PhaseRoundTrips
{
    private static final int DIGITS = 3;

    private final Histogram[] histograms = new Histogram[FaultPhase.values().length];
    private final long[] stallsNs = new long[FaultPhase.values().length];
    private FaultPhase phase = FaultPhase.UNDEFINED;
    private FaultPhase previous = FaultPhase.UNDEFINED;
    private long changedNs;

    /** Creates an object without any round trip, in the phase UNDEFINED. */
    public PhaseRoundTrips()
    {
        for (int i = 0; i < histograms.length; i++)
        {
            histograms[i] = new Histogram(DIGITS);
        }
    }

    /** Starts another phase, unless it is the present one. */
    public void change(final FaultPhase next, final long nowNs)
    {
        if (next != phase)
        {
            previous = phase;
            phase = next;
            changedNs = nowNs;
        }
    }

    /** Records the time between an input and its acknowledgement. */
    public void onRoundTrip(final long sentNs, final long nowNs)
    {
        final FaultPhase sentPhase = sentNs - changedNs >= 0 ? phase : previous;
        histograms[sentPhase.ordinal()].recordValue(Math.max(0, nowNs - sentNs));
    }

    /**
     * Records the wait of an input behind which the player has sent another. The last input of a seat does not count,
     * since its game may have ended.
     */
    public void onStall(final long sentNs, final long nowNs)
    {
        final int index = (sentNs - changedNs >= 0 ? phase : previous).ordinal();
        stallsNs[index] = Math.max(stallsNs[index], nowNs - sentNs);
    }

    /** Returns the round trips of the inputs that were sent in a phase. */
    public InputLatency latency(final FaultPhase of)
    {
        final Histogram histogram = histograms[of.ordinal()];
        return new InputLatency(
            histogram.getTotalCount(),
            TimeUnit.NANOSECONDS.toMicros(histogram.getValueAtPercentile(50)),
            TimeUnit.NANOSECONDS.toMicros(histogram.getValueAtPercentile(99)));
    }

    /** Returns the longest wait of {@link #onStall} in a phase. */
    public long longestStallNs(final FaultPhase of)
    {
        return stallsNs[of.ordinal()];
    }
}

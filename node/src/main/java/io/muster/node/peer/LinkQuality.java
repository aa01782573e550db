package io.muster.node.peer;

import io.muster.node.status.Counters;
import org.agrona.concurrent.status.AtomicCounter;

import java.util.concurrent.TimeUnit;

/**
 * The round trip and the loss between a node of a region and the leader of the masters. As with ping, a probe counts as
 * lost if either direction drops a packet. Owned by the thread of the media driver.
 */
public final class LinkQuality
{
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    /** A probe without a reply after this time is lost. The next probe waits for that. */
    private static final long REPLY_NS_MAX = TimeUnit.SECONDS.toNanos(1);
    /** The loss is an average over about this many probes. */
    private static final int PROBES = 500;
    private static final int RISE_DIVISOR = 8;
    private static final double MILLION = 1e6;

    /** The nodes of one process share a link, but only one of them has its counters. */
    private static volatile int processRoundTripMs;

    private final AtomicCounter roundTripUs;
    private final AtomicCounter lossPpm;
    private long sentNs;
    private boolean isOpen;
    private int count;
    private double loss;
    private long roundTripNs;

    LinkQuality(final Counters counters)
    {
        roundTripUs = counters.counter("link_round_trip_us", "round trip to the leader; only with node.region");
        lossPpm = counters.counter("link_loss_ppm", "recent probes of the leader without a reply, in a million");
    }

    /** Returns the round trip of this process; 0 if it is not measured. Any thread may call this. */
    public static int roundTripMs()
    {
        return processRoundTripMs;
    }

    /** True if the caller must send a probe with this timestamp now. */
    boolean takeProbe(final long nowNs)
    {
        if (sentNs != 0 && nowNs - sentNs < (isOpen ? REPLY_NS_MAX : INTERVAL_NS))
        {
            return false;
        }
        if (isOpen)
        {
            count(1);
        }
        sentNs = nowNs;
        isOpen = true;
        return true;
    }

    /** A longer round trip may only be a pause of one side, so it counts in part. */
    void onReply(final long echoNs, final long nowNs)
    {
        if (isOpen && echoNs == sentNs)
        {
            isOpen = false;
            count(0);
            final long sampleNs = Math.max(0, nowNs - sentNs);
            roundTripNs = roundTripNs == 0 ? sampleNs :
                Math.min(sampleNs, roundTripNs + (sampleNs - roundTripNs) / RISE_DIVISOR);
            roundTripUs.setRelease(TimeUnit.NANOSECONDS.toMicros(roundTripNs));
            processRoundTripMs = (int)TimeUnit.NANOSECONDS.toMillis(roundTripNs);
        }
    }

    private void count(final int lost)
    {
        count = Math.min(PROBES, count + 1);
        loss += (lost - loss) / count;
        lossPpm.setRelease(Math.round(loss * MILLION));
    }
}

package io.muster.codecs.datagram;

import java.util.concurrent.TimeUnit;

/** Times one datagram at a time. Round trips far above the shortest show a queue, which repetitions would keep full. */
final class QueueDelay
{
    /** The peer may delay its reply by 70 ms, and a lost datagram adds a tick. */
    private static final long DELAY_MAX_NS = TimeUnit.MILLISECONDS.toNanos(120);
    /** Doubles while the link congests again soon, since it is then too narrow for repetitions. */
    private static final long HOLD_MIN_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long HOLD_MAX_NS = TimeUnit.SECONDS.toNanos(80);
    /** The shortest round trip follows a longer route slowly. */
    private static final int RISE_SAMPLES = 64;

    private int timed;
    private long sentNs;
    private long shortestNs = Long.MAX_VALUE / 2;
    private boolean wasLate;
    private long holdNs;
    private long congestedNs;

    void onSending(final int packet, final long nowNs)
    {
        if (timed == 0)
        {
            timed = packet;
            sentNs = nowNs;
        }
    }

    void cancel()
    {
        timed = 0;
    }

    void onEcho(final long packet, final long nowNs)
    {
        if (timed != 0 && packet >= timed)
        {
            final long delayNs = nowNs - sentNs - shortestNs;
            if (wasLate && delayNs > DELAY_MAX_NS)
            {
                holdNs = isCongested(nowNs) ? holdNs :
                    holdNs > 0 && nowNs - congestedNs < 2 * holdNs ? Math.min(HOLD_MAX_NS, 2 * holdNs) : HOLD_MIN_NS;
                congestedNs = nowNs;
            }
            wasLate = delayNs > DELAY_MAX_NS;
            shortestNs += delayNs < 0 ? delayNs : delayNs / RISE_SAMPLES;
            timed = 0;
        }
    }

    boolean isCongested(final long nowNs)
    {
        return holdNs > 0 && nowNs - congestedNs < holdNs;
    }
}

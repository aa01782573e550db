package io.muster.codecs.datagram;

import java.util.concurrent.TimeUnit;

/**
 * Keeps datagrams off a link whose queue their repetitions would fill. The signs are two round trips far above the
 * shortest, and two fall-backs in a short time. One datagram is timed at a time.
 */
final class Congestion
{
    /** The peer may delay its reply by 70 ms, and a lost datagram adds a tick. */
    private static final long DELAY_MAX_NS = TimeUnit.MILLISECONDS.toNanos(120);
    /** Doubles while the link congests again soon. */
    private static final long HOLD_MIN_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long HOLD_MAX_NS = TimeUnit.SECONDS.toNanos(80);
    private static final long SOON_NS = TimeUnit.SECONDS.toNanos(10);
    /** The shortest round trip follows a longer route slowly. */
    private static final int RISE_SAMPLES = 64;

    private int timed;
    private long sentNs;
    private long shortestNs = Long.MAX_VALUE / 2;
    private int lateSamples;
    private boolean hasFallenBack;
    private long fellBackNs;
    private long holdNs;

    void onSending(final int packet, final long nowNs)
    {
        if (timed == 0)
        {
            timed = packet;
            sentNs = nowNs;
        }
    }

    void onEcho(final long packet, final long nowNs)
    {
        if (timed != 0 && packet >= timed)
        {
            final long delayNs = nowNs - sentNs - shortestNs;
            lateSamples = delayNs > DELAY_MAX_NS ? lateSamples + 1 : 0;
            shortestNs += delayNs < 0 ? delayNs : delayNs / RISE_SAMPLES;
            timed = 0;
        }
    }

    void onFallBack(final long nowNs)
    {
        final boolean isAgain = hasFallenBack && nowNs - fellBackNs < holdNs + SOON_NS;
        holdNs = isAgain ? Math.max(HOLD_MIN_NS, Math.min(HOLD_MAX_NS, 2 * holdNs)) : lateSamples > 0 ? HOLD_MIN_NS : 0;
        hasFallenBack = true;
        fellBackNs = nowNs;
        lateSamples = 0;
        timed = 0;
    }

    boolean isCongested(final long nowNs)
    {
        return lateSamples >= 2 || hasFallenBack && nowNs - fellBackNs < holdNs;
    }
}

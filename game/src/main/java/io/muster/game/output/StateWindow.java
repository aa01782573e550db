package io.muster.game.output;

import java.util.concurrent.TimeUnit;

/**
 * Limits the states that are on their way to one player. While the window is full, newer values replace those that
 * wait, so a slow link gets fewer states and no old ones.
 * <p>
 * A <i>probe</i> is all that was sent up to some number. When the player has acknowledged the probe, what was sent
 * since becomes the next probe. The time of a probe says if the link could carry more.
 */
public final class StateWindow
{
    /** Games with small states never fill this. A link of 256 kbit/s carries it in a second. */
    private static final int BYTES_MIN = 32 * 1024;
    /** With one more flush, this stays below the default of session.outboundMax. */
    private static final int BYTES_MAX = 128 * 1024;
    private static final long FAST_NS = TimeUnit.MILLISECONDS.toNanos(300);
    private static final long SLOW_NS = TimeUnit.MILLISECONDS.toNanos(600);

    private int bytesMax = BYTES_MIN;
    private int probeBytes;
    private long probeSeq;
    private long probeNs;
    private int laterBytes;
    private long laterSeq;
    private long laterNs;
    private long progressNs;

    /** Forgets what is on its way, and the speed of the link. */
    public void reset()
    {
        bytesMax = BYTES_MIN;
        probeBytes = 0;
        laterBytes = 0;
    }

    /** True if states may be sent. After {@code resendNs} without an acknowledgement, those on their way are lost. */
    public boolean isOpen(final long nowNs, final long resendNs)
    {
        if (isFull() && nowNs - progressNs >= resendNs)
        {
            reset();
        }
        return !isFull();
    }

    /** Counts the states of one flush, up to a number. */
    public void onSent(final int bytes, final long lastSeq, final long nowNs)
    {
        laterBytes += bytes;
        laterSeq = lastSeq;
        laterNs = nowNs;
        if (probeBytes == 0)
        {
            progressNs = nowNs;
            startProbe();
        }
    }

    /** Handles an acknowledgement that is higher than all earlier ones. */
    public void onAcked(final long seq, final long nowNs)
    {
        progressNs = nowNs;
        while (probeBytes > 0 && seq >= probeSeq)
        {
            final long tookNs = nowNs - probeNs;
            bytesMax = tookNs > SLOW_NS ? Math.max(BYTES_MIN, bytesMax / 2) :
                tookNs < FAST_NS && isFull() ? Math.min(BYTES_MAX, 2 * bytesMax) : bytesMax;
            startProbe();
        }
    }

    private void startProbe()
    {
        probeBytes = laterBytes;
        probeSeq = laterSeq;
        probeNs = laterNs;
        laterBytes = 0;
    }

    private boolean isFull()
    {
        return probeBytes + laterBytes >= bytesMax;
    }
}

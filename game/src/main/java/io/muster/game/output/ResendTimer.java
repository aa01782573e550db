package io.muster.game.output;

/** Determines when unacknowledged messages are sent again. */
public final class ResendTimer
{
    private long progressNs;

    /** Restarts the timer, after an acknowledgement or a retransmission. */
    public void restart(final long nowNs)
    {
        progressNs = nowNs;
    }

    /**
     * Returns true once per {@code resendNs} without an acknowledgement.
     *
     * @param awaitsAck true if a message was sent and not acknowledged; otherwise the timer does not run.
     */
    public boolean isDue(final boolean awaitsAck, final long nowNs, final long resendNs)
    {
        final boolean isDue = awaitsAck && nowNs - progressNs >= resendNs;
        if (isDue || !awaitsAck)
        {
            progressNs = nowNs;
        }
        return isDue;
    }
}

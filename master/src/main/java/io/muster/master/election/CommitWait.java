package io.muster.master.election;

import io.aeron.cluster.client.ClusterEvent;
import io.aeron.logbuffer.FragmentHandler;

import java.util.concurrent.TimeUnit;

/**
 * Limits the wait of a follower for the first commit position of a winner. Aeron has no timeout there, and the follower
 * neither votes nor follows another leader if that winner crashes or resigns. Owned by the consensus module's thread.
 */
final class CommitWait
{
    static final long WAIT_MAX_MS = TimeUnit.SECONDS.toMillis(5);

    private long beganMs;
    private boolean hasExpired;

    /** Called after each duty cycle. */
    void onCycle(final boolean isWaiting, final long cycleMs)
    {
        if (!isWaiting)
        {
            beganMs = cycleMs;
        }
        hasExpired = cycleMs - beganMs > WAIT_MAX_MS;
    }

    /** Only an exception from within a duty cycle begins the election again, so the next message ends the wait. */
    FragmentHandler before(final FragmentHandler next)
    {
        return (buffer, offset, length, frame) ->
        {
            if (hasExpired)
            {
                throw new ClusterEvent("the winner of the election has sent no commit position");
            }
            next.onFragment(buffer, offset, length, frame);
        };
    }
}

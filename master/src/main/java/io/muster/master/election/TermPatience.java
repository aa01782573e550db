package io.muster.master.election;

import io.muster.node.thread.IdleSlots;

import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * Gives a new term time to begin. The last step of an election blocks the consensus module while it opens a stream to
 * each node, and Aeron counts that time as silence. On a machine with too few free processors the step takes longer
 * than the leader timeout, so that each term would end before its first commit.
 * <p>
 * The timeout is therefore longer until that commit. If the commit was late, the timeout stays longer for a while.
 */
final class TermPatience
{
    private static final int FACTOR_MIN = 4;
    private static final int FACTOR_MAX = 16;
    private static final long SLOW_TERM_MS = TimeUnit.SECONDS.toMillis(30);

    private final long timeoutNs;
    private final LongConsumer silenceTimeout;
    private int factor = FACTOR_MIN;
    private boolean wasInTerm;
    private boolean hasCommitted;
    private boolean isSlow;
    private long beganMs;
    private long firstPosition;

    TermPatience(final long timeoutNs, final LongConsumer silenceTimeout)
    {
        this.timeoutNs = timeoutNs;
        this.silenceTimeout = silenceTimeout;
    }

    /** @param cycleMs the time at which the duty cycle began that has just ended. */
    void onCycle(final boolean isInTerm, final long commitPosition, final long cycleMs)
    {
        if (isInTerm && !wasInTerm)
        {
            beganMs = cycleMs;
            firstPosition = commitPosition;
            hasCommitted = false;
        }
        else if (!isInTerm && wasInTerm)
        {
            factor = hasCommitted ? FACTOR_MIN : FACTOR_MAX;
        }
        else if (isInTerm && !hasCommitted && commitPosition > firstPosition)
        {
            hasCommitted = true;
            // An idle cluster commits only once in each slot.
            isSlow = TimeUnit.MILLISECONDS.toNanos(cycleMs - beganMs) > timeoutNs + IdleSlots.SLOT_NS;
        }
        wasInTerm = isInTerm;
        final boolean isPatient = isInTerm && (!hasCommitted || isSlow && cycleMs - beganMs < SLOW_TERM_MS);
        silenceTimeout.accept(isPatient ? factor * timeoutNs : timeoutNs);
    }
}

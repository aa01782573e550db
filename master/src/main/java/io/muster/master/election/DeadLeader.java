package io.muster.master.election;

import io.muster.master.handover.NominationDelay;

import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * Shortens the election after a leader's process has ended, which its closed port shows (decision 0002). Owned by the
 * consensus module's thread.
 * <p>
 * The sign may be false, so it changes only waits. A follower that still receives heartbeats stays in its term, and no
 * member becomes a candidate before a majority has left the term.
 */
final class DeadLeader
{
    private static final int SILENT_INTERVALS = 2;

    private final int memberId;
    private final int[] memberIds;
    private final long timeoutNs;
    private final NominationDelay nominationDelay;
    private final IntConsumer electWithout;
    private boolean isFollowingDead;
    private boolean isElectingWithout;

    /** @param intervalNs of the leader's heartbeats. */
    DeadLeader(
        final int memberId,
        final int[] memberIds,
        final long intervalNs,
        final NominationDelay nominationDelay,
        final IntConsumer electWithout)
    {
        this.memberId = memberId;
        this.memberIds = memberIds;
        this.nominationDelay = nominationDelay;
        this.electWithout = electWithout;
        timeoutNs = SILENT_INTERVALS * intervalNs;
    }

    /** Called after each duty cycle. @param leaderId during an election, that of the term before. */
    void onCycle(final boolean isInTerm, final int leaderId, final boolean isLeaderPortClosed)
    {
        final boolean isDead = isLeaderPortClosed && leaderId != memberId;
        isFollowingDead = isDead && isInTerm;
        if (isInTerm)
        {
            isElectingWithout = false;
            nominationDelay.rankNext(NominationDelay.NO_RANK);
        }
        else if (isDead && !isElectingWithout)
        {
            isElectingWithout = true;
            electWithout.accept(leaderId);
            final long rank = IntStream.of(memberIds).filter((id) -> id < memberId && id != leaderId).count();
            nominationDelay.rankNext((int)rank);
        }
    }

    /** Returns the silence that ends the term. In an election, a winner counts its followers by that time. */
    long silenceTimeoutNs(final long usualNs)
    {
        return isFollowingDead ? timeoutNs : usualNs;
    }
}

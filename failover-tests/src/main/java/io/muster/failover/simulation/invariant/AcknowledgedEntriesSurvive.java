package io.muster.failover.simulation.invariant;

import io.muster.failover.simulation.log.LogEntry;

/** An entry that two replicas have applied with the same result is in the log of every later leader. */
final class AcknowledgedEntriesSurvive implements Invariant
{
    @Override
    public void onLeader(final int memberId, final LogEntry head, final LogEntry secured)
    {
        if (secured != null && !head.isDescendantOf(secured))
        {
            throw violation("member %d leads without %s, which two replicas had applied", memberId, secured);
        }
    }
}

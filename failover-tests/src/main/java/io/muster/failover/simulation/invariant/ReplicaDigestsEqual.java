package io.muster.failover.simulation.invariant;

import io.muster.failover.simulation.log.LogEntry;
import io.muster.failover.simulation.log.SimulatedReplica;

/** All replicas have the same digest after an entry, except one with a corrupted state. */
final class ReplicaDigestsEqual implements Invariant
{
    @Override
    public void onApplied(final SimulatedReplica replica, final LogEntry entry)
    {
        final int other = entry.conflictingMember(replica.memberId());
        if (other >= 0)
        {
            throw violation("after %s replica %d (%s) has digest %016x, replica %d has %016x", entry,
                replica.memberId(),
                replica.isRestored() ? "from a snapshot" : "from the beginning", entry.digest(replica.memberId()),
                other, entry.digest(other));
        }
    }
}

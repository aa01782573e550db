package io.muster.failover.simulation.version;

import io.muster.failover.simulation.invariant.Invariant;
import io.muster.failover.simulation.log.LogEntry;
import io.muster.failover.simulation.log.SimulatedReplica;
import io.muster.failover.simulation.runtime.InvariantViolation;

/** Each copy of an instance runs the version that has written its snapshot: standbys and resumed games too. */
final class InstanceKeepsItsVersion implements Invariant
{
    /** The number of copies that have begun in a version which was not current any more. */
    int copiesOfOldVersions;

    private InvariantViolation broken;

    /** A node would take an exception in a game for a failure of that game, so the next entry throws it. */
    void onRestore(final long writer, final long reader, final long current)
    {
        copiesOfOldVersions += reader == current ? 0 : 1;
        if (writer != reader)
        {
            broken = violation("an instance of version %x continues in version %x", writer, reader);
        }
    }

    @Override
    public void onApplied(final SimulatedReplica replica, final LogEntry entry)
    {
        if (broken != null)
        {
            throw broken;
        }
    }
}

package io.muster.failover.simulation.invariant;

import io.muster.failover.simulation.log.SimulatedReplica;

/** A replica stops for different results only if it once had a wrong state. */
final class OnlyDivergedReplicasStop implements Invariant
{
    @Override
    public void onDivergence(final SimulatedReplica replica, final String reason)
    {
        if (!replica.wasSuspect())
        {
            throw violation("replica %d had the right state, but stopped: %s", replica.memberId(), reason);
        }
    }
}

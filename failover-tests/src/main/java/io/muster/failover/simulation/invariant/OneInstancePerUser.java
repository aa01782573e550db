package io.muster.failover.simulation.invariant;

import io.muster.failover.simulation.log.LogEntry;
import io.muster.failover.simulation.log.SimulatedReplica;
import io.muster.failover.simulation.scan.EngineScan;
import io.muster.failover.simulation.scan.EngineScan.InstanceRow;
import io.muster.failover.simulation.scan.EngineScan.UserRow;

import java.util.HashMap;
import java.util.Map;

/** A query by instance finds each user in one instance only, which is the one in the user's record. */
final class OneInstancePerUser implements Invariant
{
    private static final int EVERY = 4;

    private long checks;

    @Override
    public void onFullCheck(final SimulatedReplica replica, final LogEntry entry)
    {
        if (checks++ % EVERY != 0)
        {
            return;
        }
        final EngineScan scan = new EngineScan(replica.engine());
        final Map<Long, Long> instanceOf = new HashMap<>();
        for (final InstanceRow instance : scan.instances())
        {
            for (final UserRow user : scan.users("instance", instance.id()))
            {
                final Long other = instanceOf.put(user.id(), instance.id());
                if (other != null || user.instanceId() != instance.id())
                {
                    throw violation("after %s user %d is found in instances %d and %s, and its record has %d",
                        entry, user.id(), instance.id(), other, user.instanceId());
                }
            }
        }
    }
}

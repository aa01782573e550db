package io.muster.failover.simulation.invariant;

import io.muster.failover.simulation.log.LogEntry;
import io.muster.failover.simulation.log.SimulatedReplica;
import io.muster.failover.simulation.scan.EngineScan;
import io.muster.failover.simulation.scan.EngineScan.InstanceRow;
import io.muster.failover.simulation.scan.EngineScan.UserRow;
import io.muster.failover.simulation.scan.TableScan;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** No two users have the same seat. An instance has a taken seat for each user, and for each that is on its way. */
final class OneUserPerSeat implements Invariant
{
    private static final int SEATS_MAX = 200;

    @Override
    public void onFullCheck(final SimulatedReplica replica, final LogEntry entry)
    {
        final EngineScan scan = new EngineScan(replica.engine());
        final Set<Long> taken = new HashSet<>();
        final Map<Long, Integer> usersIn = new HashMap<>();
        for (final UserRow user : scan.users())
        {
            if (user.instanceId() != 0)
            {
                usersIn.merge(user.instanceId(), 1, Integer::sum);
                if (!taken.add(user.instanceId() * SEATS_MAX + user.seat()))
                {
                    throw violation("after %s user %d and another one have seat %d of instance %d",
                        entry, user.id(), user.seat(), user.instanceId());
                }
            }
        }
        final TableScan transfers = new TableScan(replica.engine(), "transfers");
        transfers.ids().forEach((userId) -> usersIn.merge(transfers.get(userId, "kept-in"), 1, Integer::sum));
        final TableScan travellers = new TableScan(replica.engine(), "travellers");
        final TableScan seated = new TableScan(replica.engine(), "users");
        travellers.ids().stream().filter((userId) -> travellers.get(userId, "journey") != 0 &&
            travellers.get(userId, "target") != seated.get(userId, "instance"))
            .forEach((userId) -> usersIn.merge(travellers.get(userId, "target"), 1, Integer::sum));
        final TableScan layers = new TableScan(replica.engine(), "layers");
        final TableScan rooms = new TableScan(replica.engine(), "rooms");
        for (final InstanceRow instance : scan.instances())
        {
            final int users = usersIn.getOrDefault(instance.id(), 0);
            if (users != instance.seatsTaken() || users > instance.seatsMax() ||
                users == 0 && layers.get(instance.id(), "id") == 0 && rooms.get(instance.id(), "phase") == 0)
            {
                throw violation("after %s instance %d has %d of %d seats taken, and %d users",
                    entry, instance.id(), instance.seatsTaken(), instance.seatsMax(), users);
            }
        }
    }
}

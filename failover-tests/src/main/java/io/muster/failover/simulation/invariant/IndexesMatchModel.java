package io.muster.failover.simulation.invariant;

import io.muster.failover.simulation.log.LogEntry;
import io.muster.failover.simulation.log.SimulatedReplica;
import io.muster.failover.simulation.model.MasterModel;
import io.muster.failover.simulation.model.ModelInstance;
import io.muster.failover.simulation.model.ModelUser;
import io.muster.failover.simulation.node.SimulatedGames;
import io.muster.failover.simulation.scan.EngineScan;
import io.muster.failover.simulation.scan.EngineScan.InstanceRow;
import io.muster.failover.simulation.scan.EngineScan.UserRow;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/** Every index finds the same records, which are those of the model. */
final class IndexesMatchModel implements Invariant
{
    private static final int OPEN_MAX = 100;

    private MasterModel model;

    @Override
    public void onStart(final MasterModel newModel)
    {
        model = newModel;
    }

    @Override
    public void onFullCheck(final SimulatedReplica replica, final LogEntry entry)
    {
        final EngineScan scan = new EngineScan(replica.engine());
        compareUsers(scan, entry);
        compareInstances(scan, entry);
        compareOpen(scan, entry);
        model.nodes().forEach((node) ->
        {
            if (scan.users("node", node.id()).size() != count(node.id()))
            {
                throw violation("after %s a query for node %d does not find %d users", entry, node.id(),
                    count(node.id()));
            }
        });
    }

    private long count(final int nodeId)
    {
        return model.users().stream().filter((user) -> user.nodeId() == nodeId).count();
    }

    private void compareUsers(final EngineScan scan, final LogEntry entry)
    {
        final List<UserRow> rows = scan.users();
        if (rows.size() != model.users().size())
        {
            throw violation("after %s there are %d users, not %d", entry, rows.size(), model.users().size());
        }
        for (final UserRow row : rows)
        {
            final ModelUser user = model.user(row.id());
            if (user == null || !user.name().equals(row.name()) || user.nodeId() != row.nodeId() ||
                user.instanceId() != row.instanceId() || row.instanceId() != 0 && user.seat() != row.seat())
            {
                throw violation("after %s there is %s, but the model has user %s at node %d in instance %d", entry, row,
                    user == null ? "none" : user.name(), user == null ? 0 : user.nodeId(),
                    user == null ? 0 : user.instanceId());
            }
        }
        if (!rows.isEmpty())
        {
            final UserRow any = rows.get((int)(entry.position() / 32 % rows.size()));
            if (!scan.usersNamed(any.name()).equals(List.of(any)))
            {
                throw violation("after %s a query by name does not find %s", entry, any);
            }
        }
    }

    private void compareInstances(final EngineScan scan, final LogEntry entry)
    {
        final List<InstanceRow> rows = scan.instances();
        if (rows.size() != model.instances().size())
        {
            throw violation("after %s there are %d instances, not %d", entry, rows.size(), model.instances().size());
        }
        for (final InstanceRow row : rows)
        {
            final ModelInstance instance = model.instance(row.id());
            if (instance == null || instance.nodeId() != row.nodeId() || instance.seatsTaken() != row.seatsTaken() ||
                instance.seatsMax() != row.seatsMax() || instance.isRunning() != row.isRunning() ||
                !instance.attributes().equals(row.attributes()) || !instance.tags().equals(row.tags()))
            {
                throw violation("after %s there is %s, which differs from the model", entry, row);
            }
        }
    }

    private void compareOpen(final EngineScan scan, final LogEntry entry)
    {
        for (int game = 0; game < SimulatedGames.count(); game++)
        {
            final byte[] bytes = SimulatedGames.typeOf(game);
            final long type = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getLong();
            final List<Long> expected = new ArrayList<>();
            for (final ModelInstance instance : model.instances())
            {
                if (instance.type() == type && instance.isOpen() && instance.seatsTaken() < instance.seatsMax() &&
                    !model.isRetired(instance) && expected.size() < OPEN_MAX)
                {
                    expected.add(instance.id());
                }
            }
            final List<Long> found = scan.open(bytes);
            if (!found.equals(expected))
            {
                throw violation("after %s a query for open instances finds %s, not %s", entry, found, expected);
            }
        }
    }
}

package io.muster.failover.fault.game;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.error.CodedException;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.DirectCluster;
import io.muster.operations.progress.WaitNotice;

/** Moves each arena to the other game node. The play gap is the pause of a move, with the wait for a tick. */
public final class MoveInstances implements Fault
{
    private final String game;

    public MoveInstances(final String game)
    {
        this.game = game;
    }

    @Override
    public String name()
    {
        return "move";
    }

    @Override
    public String description()
    {
        return "every " + game + " moves to the other game node";
    }

    @Override
    public boolean mayStopNodes()
    {
        return false;
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final DirectCluster direct = new DirectCluster(cluster.processes(), cluster::processes, WaitNotice.NONE);
        cluster.notifyPlayers();
        final long moved = direct.rows("instances", "type=" + game + " state=running", null, Integer.MAX_VALUE)
            .stream().filter((row) -> tryMove(direct, row.path("id").asText())).count();
        IneffectiveFaultException.unless(moved > 0, "no " + game + " has moved");
        return moved + " " + game + "s have moved";
    }

    /** A round may end at any time, and its instance with it. */
    private static boolean tryMove(final DirectCluster direct, final String id)
    {
        try
        {
            return direct.run(Cluster.change("move", id, "a drill")).state().equals("done");
        }
        catch (final CodedException ex)
        {
            if (direct.rows("rooms", "id=" + id + " phase=playing", null, 1).isEmpty())
            {
                return false;
            }

            throw ex;
        }
    }
}

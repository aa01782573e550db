package io.muster.failover.simulation.world;

import io.muster.failover.simulation.invariant.InvariantChecker;
import io.muster.failover.simulation.log.LogEntry;
import io.muster.failover.simulation.log.SimulatedCluster;
import io.muster.failover.simulation.log.SimulatedMember;
import io.muster.failover.simulation.model.MasterModel;
import io.muster.failover.simulation.model.ModelInstance;
import io.muster.failover.simulation.model.ModelNode;
import io.muster.failover.simulation.model.ModelUser;
import io.muster.failover.simulation.node.LoadNode;
import io.muster.failover.simulation.node.SimulatedGameNode;
import io.muster.failover.simulation.node.SimulatedNode;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.player.SimulatedPlayers;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks that the system converges after the last fault: the replicas are equal, every request and input is answered,
 * and the master, the session nodes, the game nodes and the players agree on attachments and seats.
 */
final class ConvergenceCheck
{
    private final InvariantChecker checker;
    private final SimulatedCluster cluster;
    private final List<SimulatedNode> nodes;
    private final SimulatedPlayers players;

    ConvergenceCheck(final InvariantChecker checker, final SimulatedCluster cluster, final List<SimulatedNode> nodes,
        final SimulatedPlayers players)
    {
        this.checker = checker;
        this.cluster = cluster;
        this.nodes = nodes;
        this.players = players;
    }

    /** Returns the first difference, or null if the system has converged. */
    String findDifference()
    {
        String difference = findReplicaDifference();
        difference = difference != null ? difference : findNodeDifference();
        difference = difference != null ? difference : findPlayerDifference();
        difference = difference != null ? difference : findUserDifference();
        return difference != null ? difference : findGameDifference();
    }

    private String findReplicaDifference()
    {
        final LogEntry confirmed = checker.witnessed();
        if (cluster.leader() == null || confirmed == null)
        {
            return "there is no leader";
        }
        for (final SimulatedMember member : cluster.members())
        {
            if (!member.isUp() || member.replica().applied() != confirmed || member.replica().isSuspect())
            {
                return "member " + member.address() + " has not caught up with the others";
            }
        }
        return null;
    }

    private String findNodeDifference()
    {
        for (final SimulatedNode node : nodes)
        {
            final ModelNode known = checker.model().node(node.nodeId());
            if (!node.isRegistered() || known != null && known.isSuspended())
            {
                return "node " + node.nodeId() + " is not registered, or is suspended";
            }
        }
        return null;
    }

    private String findPlayerDifference()
    {
        if (players.isAnyQuitting())
        {
            return "not all players that quit have left";
        }
        for (final SimulatedPlayer player : players.players())
        {
            if (!player.isIdle())
            {
                return player + " still waits, of " + checker.model().user(player.userId());
            }
        }
        return null;
    }

    /** The master must have attached a user to a node if and only if its player is connected there and has not quit. */
    private String findUserDifference()
    {
        final Map<Long, SimulatedPlayer> playersByUser = new TreeMap<>();
        for (final SimulatedPlayer player : players.players())
        {
            if (player.hasQuit())
            {
                continue;
            }
            final ModelUser user = checker.model().user(player.userId());
            if (player.userId() != 0 && (user == null || user.nodeId() != player.nodeId()))
            {
                return player + " is not attached to the node that it is connected to, of " + user;
            }
            playersByUser.put(player.userId(), player);
        }
        for (final ModelUser user : checker.model().users())
        {
            if (user.isAttached() && !playersByUser.containsKey(user.id()) && !isLoad(user))
            {
                return user + " is attached, but has no player";
            }
        }
        return null;
    }

    private boolean isLoad(final ModelUser user)
    {
        return nodes.stream().anyMatch((node) -> node.nodeId() == user.nodeId() && node instanceof LoadNode);
    }

    /** Each game node must have the instances and players that the master has assigned to it. */
    private String findGameDifference()
    {
        final MasterModel model = checker.model();
        for (final SimulatedNode node : nodes)
        {
            if (node instanceof SimulatedGameNode gameNode)
            {
                final List<ModelInstance> instances =
                    model.instances().stream().filter((instance) -> instance.nodeId() == node.nodeId()).toList();
                final int seatsTaken = instances.stream().mapToInt(ModelInstance::seatsTaken).sum();
                if (gameNode.instances() != instances.size() || gameNode.seatsTaken() != seatsTaken)
                {
                    return "node " + node.nodeId() + " has " + gameNode.instances() + " instances with " +
                        gameNode.seatsTaken() + " players, but the master has " + instances.size() + " with " +
                        seatsTaken;
                }
            }
        }
        return null;
    }
}

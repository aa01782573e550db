package io.muster.session.drain;

import io.muster.codecs.NodeDrainingDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import io.muster.session.player.SessionNodeList;

import java.util.function.Consumer;

/** Sends players to other session nodes, to each of them at most as many as it can take. */
public final class PlayerMover
{
    private static final int TARGETS_MAX = 64;

    private final PlayerPublisher publisher;
    private final SessionNodeList sessionNodes;
    private final Consumer<Player> close;
    private final int[] nodeIds = new int[TARGETS_MAX];
    private final int[] rooms = new int[TARGETS_MAX];
    private int count;

    /** @param close closes the connection of a player with NODE_STOPPING. */
    public PlayerMover(
        final PlayerPublisher publisher, final SessionNodeList sessionNodes, final Consumer<Player> close)
    {
        this.publisher = publisher;
        this.sessionNodes = sessionNodes;
        this.close = close;
    }

    int ownNodeId()
    {
        return sessionNodes.ownNodeId();
    }

    /** Sets the nodes that can take players. */
    void setTargets(final NodeDrainingDecoder event)
    {
        count = 0;
        for (final NodeDrainingDecoder.TargetsDecoder target : event.targets())
        {
            if (count < TARGETS_MAX)
            {
                nodeIds[count] = target.nodeId();
                rooms[count] = target.room();
                count++;
            }
        }
    }

    /**
     * Closes the connection of a player, after it has received the name of another node. If all others are full, the
     * player chooses one itself.
     *
     * @param delayMs the player waits for this time before it connects.
     */
    void move(final Player player, final int delayMs)
    {
        if (player.closeCode != RefusalCode.NONE)
        {
            return;
        }
        final int target = emptiest();
        // A connection that has sent nothing may be that of a client which cannot read these messages.
        if (target >= 0 && player.schemaVersion > 0)
        {
            rooms[target]--;
            publisher.sessionNodes(player, sessionNodes);
            publisher.moveToNode(player, nodeIds[target], delayMs);
        }
        close.accept(player);
    }

    /** Returns the index of the node with the most room, or -1 if all are full. */
    private int emptiest()
    {
        int emptiest = -1;
        for (int i = 0; i < count; i++)
        {
            if (rooms[i] > 0 && (emptiest < 0 || rooms[i] > rooms[emptiest]))
            {
                emptiest = i;
            }
        }
        return emptiest;
    }
}

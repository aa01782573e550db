package io.muster.failover.simulation.player;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.WelcomeDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.failover.simulation.node.ConnectionListener;
import io.muster.failover.simulation.node.SimulatedConnection;
import io.muster.failover.simulation.node.SimulatedSessionNode;
import org.agrona.DirectBuffer;

/** The second connection of a player that moves to the node of its game, until Welcome. */
final class NearerConnection implements ConnectionListener
{
    private final SimulatedPlayer player;
    private final int nodeId;
    private final SimulatedConnection connection;

    NearerConnection(final SimulatedPlayer player, final SimulatedSessionNode node)
    {
        this.player = player;
        nodeId = node.nodeId();
        connection = node.connect(this);
    }

    /** Returns null if the node is down. */
    SimulatedConnection connectionOrNull()
    {
        return connection;
    }

    @Override
    public void onFrame(final DirectBuffer frame)
    {
        if (FrameSchema.templateId(frame, 0) == WelcomeDecoder.TEMPLATE_ID)
        {
            connection.listener(player);
            player.onMoved(connection, nodeId);
            player.onFrame(frame);
        }
        else
        {
            onLost(RefusalCode.NONE);
        }
    }

    @Override
    public void onLost(final RefusalCode code)
    {
        player.dropNearer();
    }
}

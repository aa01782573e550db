package io.muster.session.front;

import io.muster.codecs.NearerNodeDecoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.SessionNodesDecoder;
import io.muster.session.PlayerFrameEncoder;
import io.muster.session.RawPlayer;
import io.muster.session.SessionFixture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

class NearerNodesTest
{
    private static final int FRONT = 5;

    private SessionFixture fixture;

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldNameTheFrontNodeOnceWhenEnoughWasRelayed()
    {
        final RawPlayer player = seated();
        relay(player, 1);
        assertEquals(0, fixture.count("nearer_nodes_total"));

        relay(player, NearerNodes.RELAYED_MIN);
        fixture.expectMessage(player, SessionNodesDecoder.TEMPLATE_ID);
        assertEquals(FRONT, fixture.expectMessage(player, NearerNodeDecoder.TEMPLATE_ID).nearerNode().nodeId());

        relay(player, NearerNodes.RELAYED_MIN);
        assertEquals(1, fixture.count("nearer_nodes_total"));
    }

    @Test
    void shouldNotNameANodeBehindTheSameAddress()
    {
        final RawPlayer player = seated();
        fixture.master.nodeUp(SessionFixture.NODE_ID, NodeKind.SESSION, "wss://balancer/");
        fixture.master.nodeUp(FRONT, NodeKind.SESSION, "wss://balancer/");
        expectRelayed(player);
    }

    @Test
    void shouldNotNameANodeThatIsDrained()
    {
        final RawPlayer player = seated();
        fixture.master.draining(FRONT, true, 10);
        expectRelayed(player);
    }

    @Test
    void shouldNameNoNodeIfTheSettingIsOff()
    {
        expectRelayed(seated("session.nearerNodes", "false"));
    }

    private RawPlayer seated(final String... settings)
    {
        fixture = new SessionFixture(settings);
        fixture.master.frontNodeId = FRONT;
        fixture.master.nodeUp(FRONT, NodeKind.SESSION);
        return fixture.seated(500, 70);
    }

    private void expectRelayed(final RawPlayer player)
    {
        relay(player, NearerNodes.RELAYED_MIN);
        assertEquals(0, fixture.count("nearer_nodes_total"));
    }

    private void relay(final RawPlayer player, final int inputs)
    {
        for (int i = 1; i <= inputs; i++)
        {
            player.sendMessage(PlayerFrameEncoder.input(70, i, 0, 4));
            fixture.packet();
        }
        fixture.advance(50);
    }
}

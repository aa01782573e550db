package io.muster.session.drain;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MoveToNodeDecoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ReportDrainDecoder;
import io.muster.codecs.SessionNodesDecoder;
import io.muster.session.PlayerFrameEncoder;
import io.muster.session.RawPlayer;
import io.muster.session.SessionFixture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The drain of a session node. */
class NodeDrainTest
{
    private final SessionFixture fixture = new SessionFixture(
        "session.drainSettle", "0s", "session.heartbeat", "60s", "session.loginMax", "600s");

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldListANodeAgainThatWasDrainedWhenThePlayerCame()
    {
        fixture.master.nodeUp(5, NodeKind.SESSION);
        fixture.master.draining(5, true, 1);
        fixture.advance(10);
        fixture.step();
        final RawPlayer player = fixture.loggedIn(500);

        fixture.master.draining(5, false, 1);
        fixture.advance(10);
        fixture.step();
        fixture.advance(1_000);

        assertEquals(2, fixture.expectMessage(player, SessionNodesDecoder.TEMPLATE_ID).sessionNodes().nodes().count());
    }

    /** There is room for one of them; the other one chooses a node itself. */
    @Test
    void shouldMovePlayersWithoutASeatFirst()
    {
        final RawPlayer seated = fixture.seated(501, 70);
        final RawPlayer idle = fixture.loggedIn(500);
        fixture.master.nodeUp(5, NodeKind.SESSION);
        fixture.master.draining(SessionFixture.NODE_ID, true, 1);
        fixture.advance(10);

        assertEquals(5, fixture.expectMessage(idle, SessionNodesDecoder.TEMPLATE_ID).sessionNodes().nodes().next()
            .nodeId(), "this node is not listed any more");
        assertEquals(5, fixture.expectMessage(idle, MoveToNodeDecoder.TEMPLATE_ID).moveToNode().nodeId());
        fixture.expectClosing(idle, RefusalCode.NODE_STOPPING);
        fixture.expectClosing(seated, RefusalCode.NODE_STOPPING);
        awaitReport(0);
    }

    @Test
    void shouldMoveAPlayerThatConnectsLater()
    {
        fixture.master.draining(SessionFixture.NODE_ID, true, 1);
        awaitReport(0);

        final RawPlayer late = fixture.connect();
        fixture.awaitInTime(() -> fixture.gateway.refusals().total(RefusalCode.NODE_STOPPING) == 1);
        fixture.expectClosing(late, RefusalCode.NODE_STOPPING);
    }

    @Test
    void shouldKeepItsPlayersAfterACancel()
    {
        final RawPlayer player = fixture.loggedIn(500);
        fixture.master.draining(SessionFixture.NODE_ID, true, 1);
        fixture.master.draining(SessionFixture.NODE_ID, false, 0);
        fixture.advance(1_000);
        fixture.step();

        player.sendMessage(PlayerFrameEncoder.create(3, "arena", 0));
        fixture.command();
    }

    private void awaitReport(final int left)
    {
        fixture.awaitInTime(() -> fixture.backend.commands.stream().anyMatch((command) ->
            command.templateId() == ReportDrainDecoder.TEMPLATE_ID && new ReportDrainDecoder()
                .wrapAndApplyHeader(command.buffer(), 0, new MessageHeaderDecoder()).left() == left));
    }
}

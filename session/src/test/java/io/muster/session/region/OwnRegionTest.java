package io.muster.session.region;

import io.muster.codecs.BooleanType;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.NodeLocatedEncoder;
import io.muster.codecs.NodeSuspendedEncoder;
import io.muster.codecs.OutagesDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RegionProbedEncoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.SessionNodesDecoder;
import io.muster.codecs.SetRegionDecoder;
import io.muster.codecs.UserRequestDecoder;
import io.muster.session.FakeBackend;
import io.muster.session.PlayerFrameEncoder;
import io.muster.session.RawPlayer;
import io.muster.session.SessionFixture;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** This node is in the region eu. The game node 21 is beside the masters, and 22 in a third region. */
class OwnRegionTest
{
    private static final long KEPT_MS = 9_000;

    private final SessionFixture fixture = new SessionFixture("node.region", "eu", "session.heartbeat", "60s");
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private int homeToMastersMs;

    @BeforeEach
    void register()
    {
        fixture.backend.enqueue((it) -> it.onRegistered(5_000));
        assertEquals("eu", nextReport());
        locate(SessionFixture.NODE_ID, NodeKind.SESSION, "eu");
        locate(20, NodeKind.GAME, "eu");
        locate(21, NodeKind.GAME, "us");
        locate(22, NodeKind.GAME, "asia");
        fixture.step();
    }

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldReportTheOtherRegionsNearestFirstAndIgnoreNoise()
    {
        reply(21, 200);
        reply(22, 100);
        assertEquals("22 21 eu", nextReport());

        reply(21, 95);
        pass(1_000);
        assertTrue(fixture.backend.commands.isEmpty());

        reply(21, 50);
        reply(22, 100);
        assertEquals("21 22 eu", nextReport());
        assertEquals(Set.of(21, 22),
            fixture.backend.packets.stream().map(FakeBackend.SentMessage::nodeId).collect(Collectors.toSet()));
    }

    @Test
    void shouldListTheRegionsAndHideASuspendedNode()
    {
        locate(5, NodeKind.SESSION, "us");
        assertEquals(List.of("3 eu", "5 us"), listedRegions());

        suspend(5, BooleanType.TRUE);
        assertEquals(List.of("3 eu"), listedRegions());

        suspend(5, BooleanType.FALSE);
        assertEquals(List.of("3 eu", "5 us"), listedRegions());
    }

    @Test
    void shouldConfirmItsOwnSuspension()
    {
        suspend(SessionFixture.NODE_ID, BooleanType.TRUE);

        assertEquals("back eu", nextReport());
    }

    @Test
    void shouldRefuseRequestsAndLoginsWhileCutOffAndCloseSeatedPlayersLast()
    {
        final RawPlayer seated = fixture.seated(499, 70);
        final RawPlayer player = fixture.loggedIn(500);
        reply(21, 100);
        fixture.backend.isMasterLate = true;
        for (int i = 0; i < 3; i++)
        {
            reply(22, 30);
            pass(700);
        }
        fixture.backend.commands.clear();
        fixture.expectMessage(player, OutagesDecoder.TEMPLATE_ID);

        player.sendMessage(PlayerFrameEncoder.create(1, "arena", 2));
        assertEquals(1, fixture.expectRefused(player, RefusalCode.REGION_CUT).requestSeq());
        final RawPlayer newcomer = fixture.connect();
        newcomer.sendMessage(PlayerFrameEncoder.login(501, "newcomer"));
        fixture.expectClosing(newcomer, RefusalCode.REGION_CUT);
        fixture.backend.commands.forEach((it) -> assertEquals(SetRegionDecoder.TEMPLATE_ID, it.templateId()));

        pass(4_200);
        fixture.expectClosing(player, RefusalCode.REGION_CUT);
        fixture.await(() -> fixture.count("users") == 1);

        pass(KEPT_MS - 6_000);
        fixture.expectMessage(seated, OutagesDecoder.TEMPLATE_ID);
        fixture.expectClosing(seated, RefusalCode.REGION_CUT);
    }

    @Test
    void shouldKeepAPlayerBetweenTwoSeatsWhileCutOff()
    {
        fixture.seated(499, 70);
        fixture.master.unseated(499, 0, 2, 70, SeatReason.TRANSFERRED);
        reply(21, 100);
        fixture.backend.isMasterLate = true;

        pass(KEPT_MS - 1_000);
        assertEquals(1, fixture.count("users"));
        pass(2_000);
        assertEquals(0, fixture.count("users"));
    }

    @Test
    void shouldLetRequestsWaitWhileOnlyTheMastersAreSilent()
    {
        final RawPlayer player = fixture.loggedIn(500);
        fixture.backend.isMasterLate = true;
        for (int i = 0; i < 10; i++)
        {
            reply(21, 100);
            pass(1_000);
        }
        fixture.backend.commands.clear();

        player.sendMessage(PlayerFrameEncoder.create(1, "arena", 2));
        assertEquals(UserRequestDecoder.TEMPLATE_ID, fixture.command().templateId());
    }

    @ParameterizedTest
    @CsvSource({ "0, 1000", "100, 20000" })
    void shouldKeepItsPlayersThroughAnElectionOrBesideTheMasters(final int othersToMastersMs, final long outageMs)
    {
        final RawPlayer player = fixture.loggedIn(500);
        homeToMastersMs = othersToMastersMs;
        reply(21, 100);
        pass(KEPT_MS);
        fixture.backend.isMasterLate = true;
        pass(outageMs);
        fixture.backend.isMasterLate = false;
        pass(10);
        fixture.backend.commands.clear();

        player.sendMessage(PlayerFrameEncoder.create(1, "arena", 2));
        assertEquals(UserRequestDecoder.TEMPLATE_ID, fixture.command().templateId());
    }

    private void pass(final long ms)
    {
        for (long passed = 0; passed < ms; passed += 10)
        {
            fixture.advance(10);
            fixture.agent.doWork();
        }
    }

    private String nextReport()
    {
        fixture.awaitInTime(() -> !fixture.backend.commands.isEmpty());
        final SetRegionDecoder command =
            new SetRegionDecoder().wrapAndApplyHeader(fixture.command().buffer(), 0, new MessageHeaderDecoder());
        final StringBuilder text = new StringBuilder(command.isBack() == BooleanType.TRUE ? "back " : "");
        command.nextRegions().forEach((next) -> text.append(next.nodeId()).append(' '));
        return text + command.region();
    }

    private List<String> listedRegions()
    {
        final RawPlayer player = fixture.connect();
        player.sendMessage(PlayerFrameEncoder.checkIn(1));
        final SessionNodesDecoder list = fixture.expectMessage(player, SessionNodesDecoder.TEMPLATE_ID).sessionNodes();
        list.nodes().forEach(SessionNodesDecoder.NodesDecoder::sbeSkip);
        list.webSocketUrls().forEach(SessionNodesDecoder.WebSocketUrlsDecoder::sbeSkip);
        final List<String> regions = new ArrayList<>();
        list.regions().forEach((it) -> regions.add(it.nodeId() + " " + it.region()));
        return regions;
    }

    private void locate(final int nodeId, final NodeKind kind, final String region)
    {
        fixture.master.nodeUp(nodeId, kind);
        final ExpandableArrayBuffer event = new ExpandableArrayBuffer();
        fixture.backend.enqueueEvent(event, new NodeLocatedEncoder().wrapAndApplyHeader(event, 0, header)
            .nodeId(nodeId).kind(kind).keptMs(KEPT_MS).region(region).encodedLength());
    }

    private void suspend(final int nodeId, final BooleanType isSuspended)
    {
        final ExpandableArrayBuffer event = new ExpandableArrayBuffer();
        fixture.backend.enqueueEvent(event, new NodeSuspendedEncoder().wrapAndApplyHeader(event, 0, header)
            .nodeId(nodeId).isSuspended(isSuspended).encodedLength());
        fixture.step();
    }

    private void reply(final int nodeId, final long roundTripMs)
    {
        final ExpandableArrayBuffer packet = new ExpandableArrayBuffer();
        fixture.backend.enqueuePacket(packet, new RegionProbedEncoder().wrapAndApplyHeader(packet, 0, header)
            .nodeId(nodeId).roundTripMs(nodeId == 21 ? homeToMastersMs : 200)
            .sentNs(fixture.nowNs() - TimeUnit.MILLISECONDS.toNanos(roundTripMs)).encodedLength());
    }
}

package io.muster.failover.simulation.match;

import io.muster.client.ticket.TicketRequest;
import io.muster.client.ticket.TicketSession;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.TicketState;
import io.muster.codecs.TicketStatusEncoder;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.codecs.match.QueueRoute;
import io.muster.failover.simulation.node.SimulatedGameNode;
import io.muster.failover.simulation.node.SimulatedNode;
import io.muster.failover.simulation.world.SimulatedWorld;
import io.muster.match.json.JsonDocument;
import io.muster.match.language.QueueDefinition;
import io.muster.match.queue.QueueInspector;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The refusals and outcomes of tickets in the simulated cluster, whose match nodes have room for four players. */
class TicketOutcomeTest
{
    private final MatchFeature match = new MatchFeature(4);
    private final SimulatedWorld world = SimulatedWorld.scripted(1, match);

    @BeforeEach
    void putQueue()
    {
        match.game.ticks = 1_000;
        match.put("duel", 1, "");
    }

    private TicketFacet waiting(final int skill, final String... queues)
    {
        return waiting(new PlayerAttributes().number("skill", skill), queues);
    }

    private TicketFacet waiting(final PlayerAttributes attributes, final String... queues)
    {
        final TicketFacet player = match.login(0).submit(List.of(queues), List.of(), attributes);
        world.run(200);
        return player;
    }

    private QueueRoute route(final String queue)
    {
        return match.agent().queues.get(Keyword.of(queue)).route;
    }

    private int ownerOf(final String queue)
    {
        return route(queue).ranges.current().nodeId(0);
    }

    private void putOtherQueueOn(final int nodeId)
    {
        match.put("other", 1, "");
        match.agent().host.commands.replace(route("other"), ownerOf("other"), nodeId, (code) -> {});
        world.run(5_000);
    }

    private void putQueueWithRegions(final String name)
    {
        final String text = "{'game':'roster','ruleSet':{'ruleLanguageVersion':'1.0'," +
            "'teams':[{'name':'t','quantity':2,'minPlayers':1,'maxPlayers':1}]," +
            "'rules':[{'name':'Fast','type':'latency','maxLatency':50}]}}";
        match.agent().host.commands.putQueue(Keyword.of(name), 0,
            new QueueDefinition(JsonDocument.of(name, text.replace('\'', '"'))), (code) -> {});
        world.run(100);
    }

    @Test
    void shouldReportTheMatchWithItsQueueTeamAndRegion()
    {
        putQueueWithRegions("near");
        final TicketFacet one = waiting(new PlayerAttributes().latency("us", 10).latency("eu", 30), "near");
        final TicketFacet two = waiting(new PlayerAttributes().latency("us", 90).latency("eu", 30), "near");
        assertNotEquals(0, one.matchId);
        assertEquals(new TicketFacet.FoundMatch(one.matchId, "near", 1, "eu"), one.found);
        assertEquals(new TicketFacet.FoundMatch(one.matchId, "near", 2, "eu"), two.found);
    }

    @Test
    void shouldTimeATicketOutAndTellTheNextOfItsSkill()
    {
        final TicketFacet first = waiting(3_000, "duel");
        assertEquals(-1, first.expectedWaitMs);
        world.run(MatchFeature.TIMEOUT_MS - 1_000);
        assertNull(first.outcome);
        world.run(2_000);
        assertEquals(RefusalCode.TICKET_TIMED_OUT, first.outcome);
        assertEquals(MatchFeature.TIMEOUT_MS, waiting(3_000, "duel").expectedWaitMs);
    }

    /** The session node learns of the end of a ticket just before the player does, and refuses a repeat as stale. */
    @Test
    void shouldWaitForTheRealOutcomeOfATicketThatHasOutlivedAResync()
    {
        final TicketFacet player = waiting(0, "duel");
        player.ticket.onResync();
        world.run(200);

        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[128]);
        new TicketStatusEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .ticketId(player.request.id()).state(TicketState.REFUSED).code(RefusalCode.TICKET_STALE).detail("");
        player.onFrame(TicketStatusEncoder.TEMPLATE_ID, buffer);

        assertNull(player.outcome);
    }

    /** The ticket ends between a resync and the repeat that follows it, so the refusal overtakes the outcome. */
    @Test
    void shouldWaitForAnOutcomeThatIsStillOnItsWayAfterAResync()
    {
        final TicketFacet player = waiting(0, "duel");
        player.ticket.onResync();
        refuseAsStale(player, player.eventSeq() + 1);
        assertNull(player.outcome);

        player.ticket.cancel();
        world.run(200);
        assertEquals(RefusalCode.TICKET_CANCELLED, player.outcome);
    }

    @Test
    void shouldEndATicketWhoseOutcomeWasLostInAResync()
    {
        final TicketFacet player = waiting(0, "duel");
        player.ticket.onResync();
        refuseAsStale(player, player.eventSeq());
        assertEquals(RefusalCode.TICKET_STALE, player.outcome);
    }

    private static void refuseAsStale(final TicketFacet player, final long ticketEpoch)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[128]);
        new TicketStatusEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .ticketId(player.request.id()).state(TicketState.REFUSED).code(RefusalCode.TICKET_STALE)
            .ticketEpoch(ticketEpoch).detail("");
        player.onFrame(TicketStatusEncoder.TEMPLATE_ID, buffer);
    }

    @Test
    void shouldRefuseASecondTicketAndKeepTheFirst()
    {
        final TicketFacet player = waiting(0, "duel");
        new TicketSession(player).submit(new TicketRequest(9, "duel", player.request.attributes()), player);
        world.run(200);
        assertEquals(RefusalCode.TICKET_OPEN, player.refusal);
        waiting(0, "duel");
        assertEquals(1, player.seats);
    }

    @Test
    void shouldEndATicketForAFullNodeOnlyIfItHasNoOtherQueue()
    {
        putOtherQueueOn(ownerOf("duel") == 31 ? 32 : 31);
        List.of(1_000, 2_000, 3_000, 4_000).forEach((skill) -> waiting(skill, "duel"));
        assertEquals(RefusalCode.QUEUE_FULL, waiting(0, "duel").outcome);
        final TicketFacet both = waiting(0, "duel", "other");
        waiting(0, "other");
        assertEquals(1, both.seats);
    }

    @Test
    void shouldEndATicketThatIsInvalidInOneOfItsQueuesAndNameIt()
    {
        putQueueWithRegions("near");
        final TicketFacet player = waiting(0, "duel", "near");
        assertEquals(RefusalCode.TICKET_INVALID, player.outcome);
        assertEquals("near: the latency by region is missing", player.detail);
        assertEquals(0, match.waiting("duel"));
    }

    @Test
    void shouldKeepABlockedUserOutOfTheMatch()
    {
        final TicketFacet blocked = waiting(0, "duel");
        final TicketFacet blocking =
            waiting(new PlayerAttributes().number("skill", 0).block(String.valueOf(blocked.userId())), "duel");
        assertEquals(TicketState.WAITING, blocking.state);
        assertEquals(waiting(0, "duel").matchId, blocked.matchId);
        assertEquals(List.of(1, 0), List.of(blocked.seats, blocking.seats));
    }

    @Test
    void shouldKeepTheAgeOfTicketsWhileNoGameNodeCanStartTheirMatch()
    {
        final List<SimulatedNode> gameNodes =
            world.nodes().stream().filter(SimulatedGameNode.class::isInstance).toList();
        gameNodes.forEach(SimulatedNode::kill);
        world.run(5_000);
        final TicketFacet first = waiting(0, "duel");
        waiting(200, "duel");
        world.run(6_000);
        assertEquals(TicketState.WAITING, first.state);
        assertTrue(explanationOf(first).contains("the master refused the last match with GAME_TYPE_UNKNOWN"));
        gameNodes.forEach((node) -> node.start(0));
        world.await("test", MatchFeature.LAST_STEP_MS - 500, () -> first.seats == 1, "the tickets have lost their age");
    }

    @Test
    void shouldRefuseAMatchWithAUserSeatedElsewhereAndKeepTheAgeOfTheOther()
    {
        putOtherQueueOn(ownerOf("duel"));
        final TicketFacet old = waiting(0, "duel");
        final TicketFacet rival = waiting(0, "other");
        world.run(3_000);
        waiting(0, "duel", "other");
        assertEquals(1, match.nodes.stream().mapToLong((node) -> node.agent().host.refused.get()).sum());
        final TicketFacet left = old.seats == 0 ? old : rival;
        assertEquals(TicketState.WAITING, left.state);
        assertTrue(explanationOf(left).matches(".* has waited 3\\.\\d s .*too few players: 1 of 2.*"),
            explanationOf(left));
    }

    private String explanationOf(final TicketFacet player)
    {
        return match.nodes.stream().flatMap((node) -> node.agent().queues.all().stream())
            .flatMap((queue) -> new QueueInspector(queue).explain(player.userId()).stream()).toList().toString();
    }
}

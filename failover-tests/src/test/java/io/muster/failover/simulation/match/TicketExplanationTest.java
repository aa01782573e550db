package io.muster.failover.simulation.match;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.failover.simulation.world.SimulatedWorld;
import io.muster.match.queue.MatchQueue;
import io.muster.match.queue.QueueInspector;
import io.muster.match.queue.TicketInspector;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The explanations and the list of tickets in the simulated cluster. */
class TicketExplanationTest
{
    private final MatchFeature match = new MatchFeature();
    private final SimulatedWorld world = SimulatedWorld.scripted(1, match);

    @BeforeEach
    void putQueue()
    {
        match.game.ticks = 1_000;
        match.put("teams", 2, "'backfill':true,");
        match.put("duel", 1, "");
    }

    @Test
    void shouldNameWhatKeepsATicketFromAFreeSeat()
    {
        final List<TicketFacet> four = Stream.generate(() -> waiting(0, "teams")).limit(4).toList();
        world.run(500);
        four.get(3).player.leave();
        world.run(500);
        final TicketFacet tooStrong = waiting(9_000, "teams");
        expect("instance \\d+ has a free seat, but one rule prevents .*allowed at most.*has 1 of its 4", tooStrong);
        assertFalse(explanationOf(tooStrong).contains("too few players"));

        four.get(3).submit("teams");
        world.run(200);
        expect("has a free seat, but.*has left that match", four.get(3));
        tooStrong.ticket.cancel();
        world.run(200);
        expect("ended with TICKET_CANCELLED.*has a free seat, but one rule prevents", tooStrong);
    }

    @Test
    void shouldExplainTicketsThatHaveTimedOutTogether()
    {
        final TicketFacet weak = waiting(0, "duel");
        final TicketFacet strong = waiting(9_000, "duel");
        world.run(MatchFeature.TIMEOUT_MS + 2_000);
        expect("ended with TICKET_TIMED_OUT after .* ago.*one rule prevents.*9000", weak);
        expect("ended with TICKET_TIMED_OUT after .* ago.*one rule prevents.*9000", strong);
    }

    @Test
    void shouldExplainARefusedTicket()
    {
        final TicketFacet player =
            match.login(0).submit(List.of("duel"), List.of(), new PlayerAttributes().string("skill", "high"));
        world.run(200);
        expect("ended with TICKET_INVALID.*duel: .*skill", player);
    }

    @Test
    void shouldListTheOldestPlayersWithTheirAttributes()
    {
        final TicketFacet oldest = waiting(9_000, "duel");
        waiting(0, "duel");
        final JsonNode list = queues().map((queue) -> new TicketInspector(queue).list(1))
            .filter((it) -> it.get("total").asInt() > 0).findFirst().orElseThrow();
        assertEquals(List.of(2, 1), List.of(list.get("total").asInt(), list.get("items").size()));
        assertEquals(oldest.userId(), list.at("/items/0/userId").asLong());
        assertEquals("skill=9000", list.at("/items/0/attributes").asText());
    }

    private TicketFacet waiting(final int skill, final String queue)
    {
        final TicketFacet player =
            match.login(0).submit(List.of(queue), List.of(), new PlayerAttributes().number("skill", skill));
        world.run(200);
        return player;
    }

    private Stream<MatchQueue> queues()
    {
        return match.nodes.stream().flatMap((node) -> node.agent().queues.all().stream());
    }

    private String explanationOf(final TicketFacet player)
    {
        return queues().flatMap((queue) -> new QueueInspector(queue).explain(player.userId()).stream()).toList()
            .toString();
    }

    private void expect(final String pattern, final TicketFacet player)
    {
        assertTrue(explanationOf(player).matches(".*" + pattern + ".*"), explanationOf(player));
    }
}

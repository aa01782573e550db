package io.muster.failover.simulation.match;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.TicketState;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.failover.simulation.node.SimulatedGameNode;
import io.muster.failover.simulation.world.SimulatedWorld;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The open ticket of a client that restarts, in the simulated cluster. The facet checks that the age is kept. */
class RestoredTicketTest
{
    private final MatchFeature match = new MatchFeature();
    private final SimulatedWorld world = SimulatedWorld.scripted(1, match);
    private TicketFacet player;

    @BeforeEach
    void submit()
    {
        match.game.ticks = 1_000;
        match.put("duel", 1, "");
        player = match.login(0).submit(List.of("duel", "duel"), List.of(), new PlayerAttributes().number("skill", 0));
        world.run(1_000);
    }

    private void restartAndAwaitTicket()
    {
        player.restart();
        world.await("test", 5_000, player.ticket::isOpen, "the ticket is not restored");
        world.run(200);
    }

    private void assertMatchedIn(final String queue)
    {
        match.login(0).submit(queue);
        world.run(500);
        assertEquals(1, player.seats);
        assertNull(player.outcome);
    }

    @Test
    void shouldGiveTheMatchToALoginRightAfterALogoutDuringItsJoins()
    {
        final long userId = player.userId();
        final TicketFacet other = match.login(0).submit("duel");
        world.await("test", 5_000, () -> player.matchId != 0, "there is no match");
        world.nodes().stream().filter(SimulatedGameNode.class::isInstance)
            .forEach((node) -> node.pauseUntil(world.schedule().nowNs() + 800 * SimulatedWorld.MS));

        player.player.logOut();
        world.run(2_000);

        assertEquals(userId, player.userId());
        assertEquals(List.of(1, other.instanceId()), List.of(player.seats, player.instanceId()));
    }

    @Test
    void shouldMatchTheTicketAfterTwoRestarts()
    {
        restartAndAwaitTicket();
        restartAndAwaitTicket();
        player.ticket.listen(player);
        world.run(200);

        assertEquals(TicketState.WAITING, player.state);
        assertTrue(player.waitedMs >= 1_000);
        assertMatchedIn("duel");
        assertEquals("duel", player.found.queue());
    }

    @Test
    void shouldRestoreTheLongestTicket()
    {
        player.ticket.cancel();
        world.run(200);
        final int room = PlayerAttributes.BYTES_MAX -
            new PlayerAttributes().number("skill", 0).string("a", "").encode().capacity();
        match.put("large", 16, "");
        player.submit(List.of("large"), LongStream.range(0, 16).mapToObj((i) -> player.userId() + i).toList(),
            new PlayerAttributes().number("skill", 0).string("a", "x".repeat(room)));
        world.run(200);

        restartAndAwaitTicket();
        player.ticket.listen(player);
        world.run(200);

        assertEquals(TicketState.WAITING_FOR_PARTY, player.state);
    }

    @Test
    void shouldNotRestoreTheTicketAgainOnceItIsCancelled()
    {
        restartAndAwaitTicket();
        player.ticket.listen(player);
        player.ticket.cancel();
        world.run(200);
        assertEquals(RefusalCode.TICKET_CANCELLED, player.outcome);

        player.restart();
        world.await("test", 5_000, player.player::isFree, "the player does not resume");
        world.run(500);

        assertFalse(player.ticket.isOpen());
        assertEquals(0, match.waiting("duel"));
    }

    @Test
    void shouldContinueTheTicketForAnEqualRequest()
    {
        restartAndAwaitTicket();

        assertTrue(player.ticket.submit(player.request, player));
        world.run(200);

        assertTrue(player.waitedMs >= 1_000);
        assertMatchedIn("duel");
    }

    /** An application that knows nothing of restored tickets counts its ids from 1 again. */
    @Test
    void shouldReplaceTheTicketForAnotherRequestWithTheSameId()
    {
        match.put("other", 1, "");
        restartAndAwaitTicket();

        player.request = null;
        player.submit("other");
        world.run(500);

        assertEquals(0, match.waiting("duel"));
        assertMatchedIn("other");
    }
}

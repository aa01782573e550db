package io.muster.game;

import io.muster.game.runner.GameRoom;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests rooms, spectators, tickets, reasons and results by player. */
class RehearsalRoomTest
{
    private final List<String> calls = new ArrayList<>();
    private final Rehearsal rehearsal = new Rehearsal(new Hall(), 1);
    /** The stage of the game that has started last. */
    private Stage stage;
    private String refusal;

    @Test
    void shouldRefusePlayersButNeitherTheFounderNorSpectatorsWhileLocked()
    {
        stage.room().lock(true);
        assertTrue(rehearsal.join(1, "founder"));
        assertFalse(rehearsal.join(0, "ann"));
        assertTrue(rehearsal.spectate(0, "cid"));
        stage.room().lock(false);
        assertTrue(rehearsal.join(0, "bob"));

        assertEquals(List.of("joinAttempt founder {}", "spectatorJoined 0 cid", "joinAttempt bob {}"), calls);
    }

    @Test
    void shouldReportOnlyRealChangesOfTheRoomToTheHost()
    {
        final GameRoom room = new Rehearsal(new Hall(), 1, Origin.room("k7mq2x", true)).runner().room();
        assertEquals("k7mq2x", room.code());
        assertTrue(room.isUnlisted() && !room.isChanged());

        room.label("forest");
        assertTrue(room.isChanged() && !room.isAccessChanged());
        room.markSent();
        room.label(bytes("a forest"), 2, 6);
        assertFalse(room.isChanged());
        room.label("");
        room.label("forest");
        assertEquals(bytes("forest"), room.label());
        room.unlist(false);
        assertTrue(room.isAccessChanged());
    }

    @Test
    void shouldCutLongTextsBetweenCharactersAndRejectALongBinaryLabel()
    {
        rehearsal.join(0, "ann");
        stage.room().label("\u20ac".repeat(100));
        stage.releaseSeat(0, "\u20ac".repeat(100));
        rehearsal.tick();

        assertEquals(bytes("\u20ac".repeat(85)), rehearsal.room().label());
        assertEquals("\u20ac".repeat(53), rehearsal.releaseText(0));
        assertThrows(IllegalArgumentException.class, () -> stage.room().label(bytes("x".repeat(257)), 0, 257));
    }

    @Test
    void shouldKeepTheReasonOfARefusalForThatRequestOnly()
    {
        rehearsal.join(1, "founder");
        refusal = "Members only";
        assertFalse(rehearsal.join(0, "ann"));
        assertEquals("Members only", rehearsal.declineText());
        assertFalse(rehearsal.spectate(0, "ann"));
        assertEquals("Members only", rehearsal.declineText());

        stage.room().lock(true);
        assertFalse(rehearsal.join(0, "bob"));
        assertEquals("", rehearsal.declineText());
        assertThrows(IllegalStateException.class, () -> stage.decline("too late"));
    }

    @Test
    void shouldGiveASpectatorBroadcastsAndItsOwnEventsButNothingOfASeat()
    {
        rehearsal.join(0, "ann");
        stage.broadcastState(3, bytes("score"), 0, 5);
        stage.sendState(0, 4, bytes("hand"), 0, 4);
        stage.broadcast(bytes("early"), 0, 5);
        rehearsal.spectate(0, "cid");
        stage.send(0, bytes("secret"), 0, 6);
        stage.broadcast(bytes("all"), 0, 3);
        stage.sendToSpectator(0, bytes("hint"), 0, 4);

        assertEquals(List.of(bytes("all"), bytes("hint")), rehearsal.outputsToSpectator(0));
        assertEquals(List.of(bytes("early"), bytes("secret"), bytes("all")), rehearsal.outputsTo(0));
        assertEquals(bytes("score"), rehearsal.stateOfSpectator(0, 3));
        assertNull(rehearsal.stateOfSpectator(0, 4));
    }

    @Test
    void shouldCallSpectatorLeftAlsoForASpectatorThatWasReleased()
    {
        rehearsal.spectate(0, "cid");
        rehearsal.spectate(1, "dan");
        stage.releaseSpectator(0, "No coaching");
        rehearsal.stopSpectating(1);

        assertEquals(
            List.of("spectatorJoined 0 cid", "spectatorJoined 1 dan", "spectatorLeft 1 dan", "spectatorLeft 0 cid"),
            calls);
        assertFalse(rehearsal.isSpectating(0));
        assertEquals("No coaching", rehearsal.spectatorReleaseText(0));
        assertNull(rehearsal.spectatorReleaseText(1));
    }

    @Test
    void shouldKeepTheNumbersOfSeatsAndSpectatorsWithinTheirLimits()
    {
        assertEquals(2, stage.seatsMax());
        assertThrows(IllegalArgumentException.class, () -> rehearsal.spectate(2, "eve"));
        assertThrows(IllegalArgumentException.class, () -> stage.spectator(-1));
        assertThrows(IllegalArgumentException.class, () -> stage.send(2, bytes("x"), 0, 1));
        assertThrows(IllegalArgumentException.class, () -> stage.result(1, 2, 3));
    }

    @Test
    void shouldGiveTheGameItsMatchAndTheTickets()
    {
        final TicketAttributes ticket = TicketAttributes.NONE.with("role", "tank").with("skill", 1500);
        new Rehearsal(new Hall(), 1, Origin.match(77, "duel")).join(0, new Player(5, "ann").withTicket(ticket));

        assertEquals(List.of("joinAttempt ann {role=tank, skill=1500.0}"), calls);
        assertEquals(77, stage.matchId());
        assertEquals("duel", stage.queue());
        assertEquals("tank", stage.player(0).ticket().string("role", "any"));
        assertEquals(-1, stage.player(0).ticket().number("role", -1));
    }

    @Test
    void shouldRankAQuitterApartFromThePlayerWhoTookItsSeat()
    {
        final Player quitter = new Player(5, "ann");
        final Player successor = new Player(6, "bob");
        assertThrows(IllegalArgumentException.class, () -> stage.result(Map.of(quitter, 201)));
        stage.result(Map.of(quitter, 3, successor, 1, new Player(6, "bob, earlier"), 2));
        stage.result(1, 1);

        assertEquals(Map.of(5L, 3, 6L, 1), rehearsal.resultByUser());
        assertEquals(List.of(), rehearsal.result());
    }

    @Test
    void shouldRestoreTheRoomTheSpectatorsAndThatTheResultIsReported()
    {
        final Rehearsal original = new Rehearsal(new Hall(), 1, Origin.match(77, "duel"));
        original.spectate(1, "cid");
        stage.room().lock(true);
        stage.room().unlist(true);
        stage.room().label("final");
        stage.result(1, 2);

        final Rehearsal copy = original.restored();
        stage.result(2, 1);

        assertTrue(copy.room().isLocked() && copy.room().isUnlisted());
        assertEquals(bytes("final"), copy.room().label());
        assertEquals("cid", stage.spectator(1).name());
        assertEquals(77, stage.matchId());
        assertEquals(List.of(1, 2), copy.result());
    }

    private static DirectBuffer bytes(final String text)
    {
        return new UnsafeBuffer(text.getBytes(StandardCharsets.UTF_8));
    }

    /** A game that hands its stage to the test. It is its own type. */
    private final class Hall implements GameType, Game
    {
        private Stage own;

        @Override
        public String name()
        {
            return "hall";
        }

        @Override
        public int seatsMax()
        {
            return 2;
        }

        @Override
        public int spectatorsMax()
        {
            return 2;
        }

        @Override
        public Game newGame()
        {
            return new Hall();
        }

        @Override
        public void init(final Stage newStage)
        {
            own = newStage;
            stage = newStage;
        }

        @Override
        public boolean joinAttempt(final int seat, final Player player)
        {
            calls.add("joinAttempt " + player.name() + " " + player.ticket());
            return refusal == null || own.decline(refusal);
        }

        @Override
        public boolean spectateAttempt(final int spectator, final Player player)
        {
            return refusal == null || own.decline(refusal);
        }

        @Override
        public void spectatorJoined(final int spectator, final Player player)
        {
            calls.add("spectatorJoined " + spectator + " " + player.name());
        }

        @Override
        public void spectatorLeft(final int spectator, final Player player)
        {
            calls.add("spectatorLeft " + spectator + " " + player.name());
        }

        @Override
        public int snapshot(final MutableDirectBuffer buffer, final int offset)
        {
            return 0;
        }
    }
}

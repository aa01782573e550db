package io.muster.game.samples;

import io.muster.game.GameParameters;
import io.muster.game.Player;
import io.muster.game.Rehearsal;
import io.muster.game.LeaveReason;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class LobbyTest
{
    private static final int SECOND = 10;

    private Rehearsal lobby = lobby(GameParameters.NONE.with("players", 3));

    @Test
    void shouldSendALineToAllPlayers()
    {
        join(0, "ann", 0, "tank");
        join(1, "bob", 0, "healer");
        write(0, "hello");

        assertEquals(List.of("ann: hello"), linesTo(0));
        assertEquals(List.of("ann: hello"), linesTo(1));
    }

    @Test
    void shouldLabelItsRoomWithTheWelcomeOrTheFirstPlayer()
    {
        join(0, "ann", 0, "");
        join(1, "bob", 0, "");
        final DirectBuffer label = lobby.room().label();
        assertEquals("the lobby of ann", label.getStringWithoutLengthUtf8(0, label.capacity()));

        final DirectBuffer welcome = new UnsafeBuffer("beginners".getBytes(StandardCharsets.UTF_8));
        lobby = lobby(GameParameters.NONE.withBytes(welcome, 0, welcome.capacity()));
        join(0, "ann", 0, "");
        assertEquals(welcome, lobby.room().label());
    }

    @Test
    void shouldSendATeamLineToTheTeamOnly()
    {
        join(0, "ann", 1, "");
        join(1, "bob", 2, "");
        join(150, "cid", 1, "");
        write(0, "/team left flank");

        assertEquals(List.of("ann to the team: left flank"), linesTo(150));
        assertEquals(List.of(), linesTo(1));
    }

    @Test
    void shouldAcceptOneLinePerSecondAndPlayer()
    {
        join(0, "ann", 0, "");
        join(1, "bob", 0, "");
        write(0, "one");
        write(0, "two");
        write(1, "three");
        lobby.ticks(SECOND - 2);
        write(0, "four");

        assertEquals(List.of("ann: one", "bob: three", "ann: four"), linesTo(0));
    }

    @Test
    void shouldListThePlayersAndMarkDisconnectedOnes()
    {
        join(0, "ann", 0, "tank");
        join(1, "bob", 0, "healer");
        lobby.disconnect(0);
        assertEquals("ann tank (away)\nbob healer\n", state(1, Lobby.PLAYERS_KEY));

        lobby.reconnect(0);
        assertEquals("ann tank\nbob healer\n", state(1, Lobby.PLAYERS_KEY));
        lobby.leave(0, LeaveReason.USER_GONE);
        assertEquals("bob healer\n", state(1, Lobby.PLAYERS_KEY));
        assertEquals(List.of("ann was away too long"), linesTo(1));
    }

    @Test
    void shouldCloseAfterACountdownWhileEnoughPlayersArePresent()
    {
        join(0, "ann", 0, "");
        join(1, "bob", 0, "");
        assertEquals("", state(0, Lobby.COUNTDOWN_KEY));
        join(2, "cid", 0, "");
        lobby.ticks(3 * SECOND);
        assertEquals("7", state(0, Lobby.COUNTDOWN_KEY));

        lobby.disconnect(1);
        assertEquals("", state(0, Lobby.COUNTDOWN_KEY));
        lobby.reconnect(1);
        lobby.ticks(10 * SECOND - 1);
        assertFalse(lobby.isOver());
        lobby.tick();
        assertTrue(lobby.isOver());
        assertEquals(List.of("the lobby closes"), linesTo(2));
    }

    @Test
    void shouldMaskRudeWordsOfTheRequestedLanguage()
    {
        lobby = lobby(GameParameters.NONE.with("language", "de"));
        join(0, "ann", 0, "");
        write(0, "so ein MIST, heck");

        assertEquals(List.of("ann: so ein ***, heck"), linesTo(0));
        assertThrows(IllegalArgumentException.class, () -> lobby(GameParameters.NONE.with("language", "xx")));
    }

    @Test
    void shouldSendTheWelcomeMessageAndDeclineATooLongRole()
    {
        final DirectBuffer welcome = text("be kind");
        lobby = lobby(GameParameters.NONE.withBytes(welcome, 0, welcome.capacity()));

        assertFalse(lobby.join(0, new Player(1, "ann", 0, 0, text("seventeen letters"))));
        assertTrue(lobby.join(0, new Player(1, "ann", 0, 0, text("sixteen letters!"))));
        assertEquals(List.of("be kind"), linesTo(0));
    }

    /** The host restores seats, lost connections and timers; the game does not write them. */
    @Test
    void shouldContinueFromASnapshotWithoutADifference()
    {
        join(0, "ann", 0, "");
        join(1, "bob", 0, "");
        join(2, "cid", 0, "");
        write(0, "hello");
        lobby.ticks(3 * SECOND + 5);
        final Rehearsal restored = lobby.restored();
        lobby.outputs().clear();

        for (final Rehearsal each : List.of(lobby, restored))
        {
            each.input(0, text("again"));
            each.ticks(6 * SECOND);
            assertFalse(each.isOver());
            assertEquals("1", each.stateOf(0, Lobby.COUNTDOWN_KEY)
                .getStringWithoutLengthUtf8(0, each.stateOf(0, Lobby.COUNTDOWN_KEY).capacity()));
        }
        assertEquals(lobby.outputs(), restored.outputs());
        assertArrayEquals(lobby.snapshot(), restored.snapshot());
    }

    private static Rehearsal lobby(final GameParameters parameters)
    {
        return new Rehearsal(new Lobby.Type(), 1, 200, parameters);
    }

    private void join(final int seat, final String name, final int team, final String role)
    {
        assertTrue(lobby.join(seat, new Player(seat + 1, name, 0, team, text(role))));
    }

    private void write(final int seat, final String line)
    {
        lobby.input(seat, text(line));
        lobby.tick();
    }

    private List<String> linesTo(final int seat)
    {
        return lobby.outputsTo(seat).stream().map((it) -> it.getStringWithoutLengthUtf8(0, it.capacity())).toList();
    }

    private String state(final int seat, final int key)
    {
        final DirectBuffer state = lobby.stateOf(seat, key);
        return state.getStringWithoutLengthUtf8(0, state.capacity());
    }

    private static DirectBuffer text(final String text)
    {
        return new UnsafeBuffer(text.getBytes(StandardCharsets.UTF_8));
    }
}

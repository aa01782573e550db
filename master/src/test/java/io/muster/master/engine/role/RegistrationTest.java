package io.muster.master.engine.role;

import io.muster.codecs.NodeKind;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.GameOffer;
import io.muster.master.engine.directory.Registration;
import io.muster.master.engine.directory.RolePart;
import io.muster.master.engine.directory.RolePart.GamePart;
import io.muster.master.engine.directory.RolePart.SessionPart;
import io.muster.master.engine.settings.EngineSettings;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class RegistrationTest
{
    private static final GameOffer ARENA = game("arena", 1, 16);

    private final Directories directories = new Directories(EngineSettings.DEFAULT);
    private final NodeRoles roles = new NodeRoles(
        new SessionRole(directories.users(), (user) -> {}),
        new GameRole(directories.instances(), (instance) -> {}),
        new MatchRole());

    @Test
    void shouldAcceptValidRegistrations()
    {
        assertTrue(roles.areWellFormed(session("10.0.0.1:1", "[::1]:65535", "play.example.org", 10, 0)));
        final GameOffer longest = game("0123456789abcdef", 200, 200);
        assertTrue(roles.areWellFormed(gameNode(List.of(ARENA, game("connect-four", 2, 2), longest))));
    }

    @Test
    void shouldRefuseInvalidEndpoints()
    {
        for (final String endpoint : new String[]{
            "", "host", "host:", ":1", "host:0", "host:65536", "host:123456", "host:1x", "ho st:1", "h\u00F6st:1",
            "host|alias=x:1", "h".repeat(255) + ":1" })
        {
            assertFalse(roles.areWellFormed(session(endpoint, "host:1", "", 1, 1)), endpoint);
            assertFalse(roles.areWellFormed(session("host:1", endpoint, "", 1, 1)), endpoint);
        }
        assertFalse(roles.areWellFormed(session("host:1", "host:1", "play host", 1, 1)));
    }

    @Test
    void shouldRefuseNumbersOutOfRange()
    {
        assertFalse(roles.areWellFormed(session("host:1", "host:1", "", 0, 1)));
        assertFalse(roles.areWellFormed(session("host:1", "host:1", "", 1, -1)));
        assertFalse(roles.areWellFormed(session("host:1", "host:1", "", 1, 65_536)));
    }

    @Test
    void shouldRefuseInvalidGames()
    {
        for (final GameOffer bad : new GameOffer[]{
            game("arena", 0, 4), game("arena", 5, 4), game("arena", 1, 201), game("Arena", 1, 4), game("", 1, 4),
            game("a\0b", 1, 4), game("a b", 1, 4) })
        {
            assertFalse(roles.areWellFormed(gameNode(List.of(bad))));
        }
        assertFalse(roles.areWellFormed(gameNode(List.of(ARENA, ARENA))));
        assertFalse(roles.areWellFormed(gameNode(List.of())));
        final List<GameOffer> tooMany = new ArrayList<>();
        for (int i = 0; i <= Registration.GAMES_MAX; i++)
        {
            tooMany.add(game("game-" + i, 1, 4));
        }
        assertFalse(roles.areWellFormed(gameNode(tooMany)));
        assertTrue(roles.areWellFormed(gameNode(tooMany.subList(1, tooMany.size()))));
    }

    @Test
    void shouldRefuseGamesOnASessionNodeAndNodesWithoutAKind()
    {
        assertNull(RolePart.of(NodeKind.SESSION, new SessionPart(1, 0, ""), List.of(ARENA)));
        assertNull(RolePart.of(NodeKind.NULL_VAL, new SessionPart(0, 0, ""), List.of()));
        assertEquals(new SessionPart(1, 2, "h"), RolePart.of(NodeKind.SESSION, new SessionPart(1, 2, "h"), List.of()));
    }

    @Test
    void shouldRefuseAnAddressForPlayersOnAGameNode()
    {
        assertNull(RolePart.of(NodeKind.GAME, new SessionPart(1, 0, ""), List.of(ARENA)));
        assertNull(RolePart.of(NodeKind.GAME, new SessionPart(0, 1, ""), List.of(ARENA)));
        assertNull(RolePart.of(NodeKind.GAME, new SessionPart(0, 0, "h"), List.of(ARENA)));
        assertEquals(
            new GamePart(List.of(ARENA)), RolePart.of(NodeKind.GAME, new SessionPart(0, 0, ""), List.of(ARENA)));
    }

    @Test
    void shouldNotifyNodesOnlyOfNodesThatTheyNeed()
    {
        assertTrue(roles.of(NodeKind.SESSION).isNotifiedOf(NodeKind.SESSION), "for the list that players get");
        assertTrue(roles.of(NodeKind.SESSION).isNotifiedOf(NodeKind.GAME));
        assertTrue(roles.of(NodeKind.GAME).isNotifiedOf(NodeKind.SESSION));
        assertFalse(roles.of(NodeKind.GAME).isNotifiedOf(NodeKind.GAME));
    }

    @Test
    void shouldReturnTheSeatsOfAnInstance()
    {
        final GameOffer game = game("arena", 2, 16);
        assertEquals(16, game.seatsFor(0));
        assertEquals(0, game.seatsFor(1));
        assertEquals(2, game.seatsFor(2));
        assertEquals(0, game.seatsFor(17));
        assertArrayEquals(Arrays.copyOf("arena".getBytes(StandardCharsets.US_ASCII), 16), game.gameType());
    }

    private static Registration session(
        final String eventEndpoint, final String playEndpoint, final String host, final int capacity, final int port)
    {
        return new Registration(capacity, eventEndpoint, playEndpoint, new SessionPart(port, port, host));
    }

    private static Registration gameNode(final List<GameOffer> games)
    {
        return new Registration(1, "host:1", "host:2", new GamePart(games));
    }

    private static GameOffer game(final String type, final int seatsMin, final int seatsMax)
    {
        return GameOffer.of(Arrays.copyOf(type.getBytes(StandardCharsets.US_ASCII), 16), seatsMin, seatsMax, 0);
    }
}

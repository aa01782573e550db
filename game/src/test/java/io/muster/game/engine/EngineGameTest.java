package io.muster.game.engine;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.RefusalCode;
import io.muster.game.Player;
import io.muster.game.Rehearsal;
import io.muster.node.time.RunClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import static io.muster.node.text.PlainJson.JSON;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The requests of a server, as its game carries them out. */
class EngineGameTest
{
    private final EngineType type = FakeNode.typeOf("duel", "");
    private final Rehearsal rehearsal = new Rehearsal(type, 1);
    private final EngineGame game = (EngineGame)rehearsal.game();
    private final EngineServer server = new EngineServer(type, "duel-1-1", List.of(7), 0);
    private final SdkRoutes routes = new SdkRoutes(server, "host", new EngineLink(1, () -> {}));
    private long nowNs;

    EngineGameTest()
    {
        server.allocate(game, 0);
        game.address = ServerViews.address(server, "host");
        rehearsal.join(0, new Player(11, "Ann", 0, 1, new UnsafeBuffer(new byte[0])));
        rehearsal.join(1, new Player(12, "Bob", 0, 1, new UnsafeBuffer(new byte[0])));
    }

    @Test
    void shouldAcceptAPassAsLongAsItsSeat() throws IOException
    {
        final String check = "{'pass': '" + game.roster.withId("12").pass() + "'}";
        assertEquals("Bob", post("check", check).path("name").asText());

        post("leave", "{'player': '12'}");
        post("leave", "{'player': 12}");

        assertEquals(RefusalCode.KEY_FORGED, refusalOf("check", check));
        assertFalse(rehearsal.isTaken(1));
    }

    @Test
    void shouldWaitForAResultThatFollowsTheLastLeaver() throws IOException
    {
        IntStream.range(0, 2).forEach(rehearsal::leave);
        assertTrue(game.awaitResult());
        rehearsal.ticks(20);

        assertFalse(post("result", "{'players': {'11': 2, '12': 1.0}}").path("isRepeat").asBoolean(true));

        assertEquals(Map.of(11L, 2, 12L, 1), rehearsal.resultByUser());
        rehearsal.ticks(29);
        assertTrue(rehearsal.isOver());
    }

    @Test
    void shouldConfirmAResultOnlyWhenTheMasterHasIt() throws IOException
    {
        final CompletableFuture<Void> committed = new CompletableFuture<>();
        game.confirmer = () -> committed;

        assertNull(post("result", "{'teams': {'1': 1}}"));
        assertNull(post("result", "{'teams': {'1': 1}}"));
        committed.complete(null);

        assertTrue(post("result", "{'teams': {'1': 1}}").path("isRepeat").asBoolean());
    }

    @Test
    void shouldRankAQuitterOfTheWinnersAsALoser() throws IOException
    {
        rehearsal.leave(1);
        nowNs = RunClock.INSTANCE.nanoTime() + TimeUnit.MINUTES.toNanos(1);

        post("result", "{'teams': {'1': 1, '2': 3}}");

        assertEquals(Map.of(11L, 1, 12L, 3), rehearsal.resultByUser());
    }

    @Test
    void shouldRefuseAResultAfterTheEndButConfirmARepeat() throws IOException
    {
        game.terminate();
        assertEquals(RefusalCode.INSTANCE_ENDED, refusalOf("result", "{'players': {'11': 1}}"));

        game.hasResult = true;
        assertTrue(post("result", "{'players': {'11': 1}}").path("isRepeat").asBoolean());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        result | {}                                | ARGUMENTS_INVALID
        result | {'teams': {'2': 1}}               | ARGUMENTS_INVALID
        result | {'instance': '9', 'teams': {}}    | INSTANCE_ENDED
        result | {'ranks': {'11': 1}}              | ARGUMENTS_INVALID
        result | {'players': {'11': 1.5}}          | ARGUMENTS_INVALID
        result | {'players': {'11': 201}}          | ARGUMENTS_INVALID
        result | {'players': {'13': 1}}            | USER_UNKNOWN
        room   | {'isLocked': 'yes'}               | ARGUMENTS_INVALID
        call   | {'method': 'a.b', 'player': '11'} | ACCOUNT_REQUIRED
        call   | {'method': 'a b'}                 | ARGUMENTS_INVALID
        chekc  | {}                                | METHOD_UNKNOWN
        """)
    void shouldRefuseAMistakeAndChangeNothing(final String path, final String body, final RefusalCode code)
    {
        assertEquals(code, refusalOf(path, body));
        assertFalse(game.hasResult || rehearsal.room().isLocked());
    }

    private RefusalCode refusalOf(final String path, final String body)
    {
        return SdkRefusal.of(assertThrows(RuntimeException.class, () -> post(path, body))).code;
    }

    private JsonNode post(final String path, final String body) throws IOException
    {
        final CompletableFuture<ObjectNode> reply =
            routes.answer("POST /muster/" + path, JSON.readTree(body.replace('\'', '"')), nowNs);
        rehearsal.tick();
        return reply.getNow(null);
    }
}

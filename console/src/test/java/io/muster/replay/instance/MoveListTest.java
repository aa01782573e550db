package io.muster.replay.instance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.console.Muster;
import io.muster.game.samples.Lobby;
import io.muster.game.typed.wire.GameShape;
import io.muster.game.typed.wire.Mirror;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.replay.capture.RecentMessages;
import io.muster.replay.text.MessagePrinter;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The moves of a captured duel, in the commands and in the replies to the web console. */
class MoveListTest
{
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final byte[] ACK = {0, 1, 0};

    @TempDir
    private Path dir;

    private final long[] inputSeqs = new long[2];
    private CapturingGameHost host;

    private void duel(final Runnable play)
    {
        try (CapturingGameHost opened = new CapturingGameHost(dir, new DuelType()))
        {
            host = opened;
            host.start(1);
            host.offer(1, 0, "ann");
            host.offer(1, 1, "Bob B");
            host.advance(500);
            play.run();
            host.kill();
        }
    }

    private void send(final int seat, final byte... payload)
    {
        host.input(1, seat, ++inputSeqs[seat], payload);
        host.advance(300);
    }

    private void strike(final int seat, final int power)
    {
        send(seat, ACK);
        send(seat, new byte[]{1, 0, 0, 0, 1, (byte)(2 * power)});
    }

    private void say(final int seat, final String text)
    {
        send(seat, inputOf("say", Map.of("text", text)));
    }

    private static byte[] inputOf(final String name, final Map<String, Object> arguments)
    {
        final Mirror mirror = new Mirror();
        mirror.onState(
            GameShape.SHAPE_KEY, new UnsafeBuffer(new DuelType().shape().text().getBytes(StandardCharsets.UTF_8)));
        return MessagePrinter.bytesOf((buffer) -> buffer.wrap(mirror.input(name, arguments, 0)));
    }

    private void playNineMoves()
    {
        duel(() -> IntStream.range(0, 9).forEach((i) -> strike(i % 2, 3)));
    }

    private String run(final String command, final String... options)
    {
        final StringWriter out = new StringWriter();
        final String[] arguments = Stream.of(command.split(" "), new String[]{dir.toString(), "--instance", "1"},
            options).flatMap(Stream::of).toArray(String[]::new);
        assertEquals(0, Muster.run(new PrintWriter(out), new PrintWriter(new StringWriter()), arguments), "" + out);
        return out.toString();
    }

    private static void assertContains(final Object text, final String... parts)
    {
        Stream.of(parts).forEach((part) -> assertTrue(text.toString().contains(part), () -> part + " in " + text));
    }

    @Test
    void shouldListADuelOfNineMovesInAboutADozenLines()
    {
        playNineMoves();

        final List<String> lines = run("replay instance", "--moves").lines().toList();

        assertEquals(16, lines.size(), () -> String.join("\n", lines));
        assertEquals(List.of(
            "tick 0     seat 1 \"Bob B\"  join: fighters[1] added {seat=1, hp=10, secret=9223372036854775806}",
            "tick 2     timer 1: isOpen false -> true",
            "tick 17    seat 0 ann  strike(power=3): fighters[1].hp 10 -> 8; sent Hit(seat=1, hp=8) to all"),
            lines.subList(1, 4));
        assertEquals(List.of("tick 113   update: winner -1 -> 0; ended the game",
            "-- routine of ticks and timers, not listed: clock (113 times)"), lines.subList(12, 14));
    }

    @Test
    void shouldListARangeOfTicksWithItsValuesAsJson() throws IOException
    {
        playNineMoves();

        final JsonNode json =
            JSON.readTree(run("replay instance", "--moves", "--json", "--from-tick", "60", "--to-tick", "70"));

        assertEquals(JSON.readTree("""
            [{"tick": 65, "kind": "move", "name": "strike", "seat": 0, "player": "ann", "arguments": {"power": 3},
            "changes": [{"field": "fighters[1].hp", "old": 6, "new": 4}],
            "events": [{"to": "all", "name": "Hit", "fields": {"seat": 1, "hp": 4}}], "actions": []}]"""),
            json.get("moves"));
        assertTrue(json.get("firstTick").asInt() > 0 && json.get("same").asBoolean(), json::toString);
    }

    @Test
    void shouldEndWithTheMoveThatCrashed()
    {
        duel(() -> strike(1, 0));

        final String text = run("replay instance", "--moves");

        assertContains(text, "strike(power=0): threw java.lang.ArithmeticException: / by zero\n");
        assertTrue(text.matches("(?s).*\nthe crash is reproduced: tick \\d+ seat 1 \"Bob B\"  strike\\(power=0\\)\n"),
            text);
    }

    @Test
    void shouldShowTextsAsTextAndInvalidInputsAsSuch()
    {
        duel(() ->
        {
            say(0, "\u001b[2J\n\u009b\u202e\"");
            strike(0, 4);
            send(0, new byte[]{2, 0, 0, 0, 1, -2, -1, -1, -1, 15});
            send(0, new byte[]{99});
        });

        for (final String text : List.of(run("replay instance", "--moves"), run("log dump", "--type", "GameInput")))
        {
            assertContains(text, "say(text=\"\\u001b[2J\\n\\u009b\\u202e\\\"\")", "strike(invalid arguments)",
                "say(invalid arguments)");
            assertFalse(text.matches("(?s).*[\u001b\u009b\u202e].*"), text);
        }
        assertContains(run("replay instance", "--moves"),
            "sent InputRefused(reason=\"strike.power is outside its limits\") to seat 0", "input(text=c)");
    }

    @Test
    void shouldListTheInputsOfAGameOfBytes()
    {
        try (CapturingGameHost lobby = new CapturingGameHost(dir, new Lobby.Type()))
        {
            lobby.start(1);
            lobby.offer(1, 0, "ann");
            lobby.input(1, 0, 1, 0);
            lobby.advance(200);
        }

        assertContains(run("replay instance", "--moves"), "seat 0 ann  input(hex=\"00\")", "-- a game of bytes");
    }

    @Test
    void shouldNameInputsAndEventsInADumpAndForTheConsole() throws IOException
    {
        duel(() -> strike(0, 3));
        final RecentMessages messages = new RecentMessages();
        messages.readInstance(dir, 1);

        assertContains(run("log dump"), "payload=010000000106 input=strike(power=3)\n", " event=Hit(seat=1, hp=8)\n",
            "payload=000100 acknowledgement=true\n");
        assertContains(run("log dump", "--json"),
            "\"payload\":\"010000000106\",\"input\":{\"name\":\"strike\",\"arguments\":{\"power\":3}}");
        final JsonNode moves = JSON.readTree(messages.toJson().toString()).get("moves");
        assertEquals(2, moves.size());
        assertEquals(List.of("Hit(seat=1, hp=8)"), moves.findValuesAsText("eventText"));
    }

    private InstanceQueries queries()
    {
        return new InstanceQueries(List.of(dir), ReplayTypes.of(List.of(new DuelType())));
    }

    @Test
    void shouldReturnTheStateOfAnyTickAsASeatSeesIt()
    {
        playNineMoves();
        final InstanceQueries queries = queries();

        for (final long tick : new long[]{70, 1, 41, 40, 39})
        {
            assertEquals("" + tick, queries.state(Map.of("id", "1", "tick", "" + tick)).at("/state/0/value").asText());
        }
        assertContains(queries.state(Map.of("id", "1")), "secret=9223372036854775807", "secret=9223372036854775806");
        final String seen = queries.state(Map.of("id", "1", "seat", "1")).toString();
        assertTrue(seen.contains("9223372036854775806") && !seen.contains("9223372036854775807"), seen);
        assertFalse(queries.state(Map.of("id", "1", "seat", "spectators")).toString().contains("922337"));
        assertEquals(ErrorCode.OPTION_INVALID,
            assertThrows(CodedException.class, () -> queries.state(Map.of("id", "1", "seat", "4"))).error());
    }

    @Test
    void shouldReturnEachMoveOfALongGameOnExactlyOnePage()
    {
        duel(() -> LongStream.range(0, 120).forEach((i) -> say(0, "n" + i)));
        final InstanceQueries queries = queries();
        final List<String> calls = new ArrayList<>();
        final Consumer<JsonNode> take = (page) ->
        {
            assertTrue(page.get("items").size() <= 101, page::toString);
            calls.addAll(page.findValuesAsText("call"));
        };

        JsonNode page = queries.moves(Map.of("id", "1", "from", "0"));
        for (; page.has("next"); page = queries.moves(Map.of("id", "1", "from", page.get("next").asText())))
        {
            take.accept(page);
        }
        take.accept(page);

        assertEquals(LongStream.range(0, 120).mapToObj((i) -> "say(text=n" + i + ")").toList(),
            calls.stream().filter((call) -> call.startsWith("say")).toList());
        assertEquals("say(text=n80)", queries.moves(Map.of("id", "1")).at("/items/0/call").asText());
    }

    @Test
    void shouldSayWhyAnInstanceCannotBeReplayed()
    {
        duel(() -> strike(0, 3));

        assertContains(assertThrows(CodedException.class, () -> queries().state(Map.of("id", "2"))), "M0242", "" + dir);
        assertContains(assertThrows(CodedException.class,
            () -> new InstanceQueries(List.of(dir), ReplayTypes.of(List.of()))
            .moves(Map.of("id", "1"))), "M0244", "duel", "admin.gameJars");
    }
}

package io.muster.replay.instance;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.Keyword;
import io.muster.console.Muster;
import io.muster.game.GameType;
import io.muster.game.jar.GameJar;
import io.muster.game.typed.processor.RulesCompiler;
import io.muster.node.version.VersionFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.muster.node.text.PlainJson.JSON;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Replays and checks captures of the jars of an author: a typed game and a game of bytes in each of two versions. */
class VersionReplayTest
{
    private static final String OLD = """
        package author;
        import io.muster.game.*;
        import io.muster.game.typed.*;
        import java.util.*;
        import org.agrona.*;

        @Rules(name = "bout", seatsMax = 4)
        public class Bout extends TypedGame<Bout.Ring> {
            enum Mark { A, B, C, D, E, F }
            static class Side { /*side*/ int life = 3; }
            static class Ring {
                /*ring*/ int rounds;
                @Max(4) final Entities<Side> sides = new Entities<>();
                @SeenBy(SeenBy.Audience.NOBODY) Set<Mark> marks = new HashSet<>(List.of(Mark.values()));
            }
            /*events*/ record Hit(/*hit*/ int life) implements TypedEvent { }
            @Override public void join(int seat, Player player) {
                state.sides.put(seat, new Side());
                stage.setTimer(1, 2); /*join*/
            }
            @Override public void timer(int timer) { state.rounds++; }
            /*inputs*/
            @Input void play(int seat, int card, int power) {
                /*play*/
                state.sides.get(1).life -= 2 / power;
                broadcast(new Hit(/*new hit*/ state.sides.get(1).life));
            }

            public static class Sum implements GameType, Game {
                int sum;
                public String name() { return "sum"; }
                public int seatsMax() { return 4; }
                public Game newGame() { return new Sum(); }
                public void init(Stage stage) { }
                public void join(int seat, Player player) { }
                public void leave(int seat, Player player, LeaveReason reason) { }
                public void tick(long tick) { }
                public void input(int seat, DirectBuffer in, int at, int length) { sum += 6 / in.getByte(at); }
                public int snapshot(MutableDirectBuffer out, int at) { out.putInt(at, sum); return 4; }
                public void restore(DirectBuffer in, int at, int length) { sum = in.getInt(at); }
            }
        }
        """;

    /** Has other types everywhere, and a fault for each card from 2 on. */
    private static final String NEW = OLD
        .replace("/*side*/", "int shield = 7;").replace("/*ring*/ int", "String title = \"x\"; long")
        .replace("/*events*/", "record Joined() implements TypedEvent { }").replace("/*hit*/", "int card,")
        .replace("/*join*/", "broadcast(new Joined());").replace("setTimer(1", "setTimer(5")
        .replace("/*inputs*/", "@Input void wave(int seat) { }").replace("int card, int power", "int power, int card")
        .replace("/*new hit*/", "card, card == 3 ? 9 :").replace("6 / in.getByte(at)", "in.getByte(at) == 1 ? 7 : 3")
        .replace("/*play*/", """
        if (power == 0) return;
        if (card == 2) state.sides.get(1).life -= 2;
        if (card == 4) throw new IllegalStateException("no card");
        if (card == 5) stage.end();
        if (card == 6) try {
            java.lang.invoke.MethodHandles.lookup().unreflect(Runtime.class.getMethod("halt", int.class))
                .invoke(Runtime.getRuntime(), 1);
        } catch (Throwable ex) { throw new IllegalStateException(ex); }
        """);

    @TempDir
    private static Path dir;
    private static Path oldJar;
    private static Path newJar;
    private static String version;

    @BeforeAll
    static void capture() throws IOException
    {
        oldJar = build("old", OLD);
        newJar = build("new", NEW);
        version = Keyword.text(VersionFile.versionOf(oldJar));
        final Map<String, GameType> types =
            new GameJar(oldJar).types().stream().collect(Collectors.toMap(GameType::name, (it) -> it));
        try (CapturingGameHost host = new CapturingGameHost(dir.resolve("game-1"), types.get("bout")))
        {
            host.capture(false);
            start(host, 8);
            host.capture(true);
            IntStream.rangeClosed(1, 7).forEach((id) -> start(host, id));
            // The number of the input, two ticks, and a run with the card and the power.
            IntStream.rangeClosed(1, 7).forEach((id) ->
                host.input(id, 0, 1, new byte[]{1, 0, 0, 0, 2, (byte)(2 * id), (byte)(id == 7 ? 0 : 2)}));
            host.advance(2_500);
        }
        try (CapturingGameHost host = new CapturingGameHost(dir.resolve("game-2"), types.get("sum")))
        {
            IntStream.rangeClosed(10, 13).forEach((id) -> start(host, id));
            IntStream.rangeClosed(11, 13).forEach((id) -> host.input(id, 0, 1, id - 11));
            host.advance(2_500);
        }
        Files.copy(oldJar, Files.createDirectories(dir.resolve("game-2/versions")).resolve(version + ".jar"));
    }

    private static void start(final CapturingGameHost host, final long id)
    {
        host.start(id);
        host.offer(id, 0, "ann");
        host.offer(id, 1, "bob");
        host.advance(200);
    }

    private static Path build(final String name, final String code) throws IOException
    {
        final Path classes = Files.createDirectories(dir.resolve(name + "/META-INF/services")).getParent().getParent();
        final Path jar = dir.resolve(name + ".jar");
        Files.writeString(classes.resolve("META-INF/services/" + GameType.class.getName()), "author.Bout$Sum\n");
        run("javac", "-processor", RulesCompiler.class.getName(), "-d", classes.toString(), "-cp",
            System.getProperty("java.class.path"), Files.writeString(classes.resolve("Bout.java"), code).toString());
        run("jar", "--create", "--file", jar.toString(), "-C", classes.toString(), ".");
        return jar;
    }

    private static void run(final String tool, final String... arguments)
    {
        assertEquals(0, ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments));
    }

    private static String replay(final int status, final String capture, final String... options)
    {
        final StringWriter out = new StringWriter();
        assertEquals(status, Muster.run(new PrintWriter(out), new PrintWriter(out), Stream.concat(
            Stream.of("replay", "instance", dir.resolve(capture).toString()), Stream.of(options))
            .toArray(String[]::new)), out::toString);
        return out.toString();
    }

    private static void assertContains(final String text, final String part)
    {
        assertTrue(text.contains(part), () -> part + " in " + text);
    }

    @Test
    void shouldReplayWithTheBundleOfAnyCapture()
    {
        final Path other = dir.resolve("game-2");

        assertNull(new InstanceReplay(other, 12).run().difference());
        assertContains(replay(0, "game-1"), version);
        assertContains(replay(0, "game-1", "--instance", "1", "--also", other.toString(), "--json"),
            "\"version\":\"" + version + "\"");
        assertEquals(version, new InstanceQueries(List.of(dir.resolve("game-1"), other),
            ReplayTypes.ofJars(List.of(), List.of(newJar))).state(Map.of("id", "1")).get("version").asText());
    }

    @Test
    void shouldNameTheVersionIfItsBundleIsMissingOrOverridden()
    {
        assertContains(replay(3, "game-1", "--instance", "1"), "M0244 the instance ran version " + version);
        assertFalse(replay(0, "game-1", "--instance", "1", "--games", oldJar.toString()).contains("ran version"));
        assertContains(replay(1, "game-2", "--instance", "12", "--games", newJar.toString()),
            "ran version " + version + " of the game sum, but this replay uses " + newJar);
    }

    @Test
    void shouldReportWhatANewVersionDoesOtherwiseButNotItsOtherTypes()
    {
        final ObjectNode report = VersionCheck.run(
            List.of(dir.resolve("game-1"), dir.resolve("game-2")), newJar, version, 12, JSON.createObjectNode(),
            VersionCheck.TIME, (line) -> {});

        assertEquals(List.of(
            "tick 41, snapshot: Sum.sum was 6, now 7",
            "the game has ended or blocked the process of the replay",
            "tick 13, play of seat 0: end was nothing, now the end of the game",
            "tick 17, play of seat 0: throws java.lang.IllegalStateException: no card",
            "tick 21, play of seat 0: event Hit.life was 1, now 9",
            "tick 25, play of seat 0: sides.1.life was 1, now -1"), report.findValuesAsText("text"));
        assertEquals(List.of(11, 5), List.of(report.get("checked").asInt(), report.get("same").asInt()));
        assertEquals(List.of(InstanceCheck.NOT_RESTORED), report.get("skipped").findValuesAsText("reason"));
        assertEquals(List.of("11", "7"), report.get("notes").findValuesAsText("instance"));
        assertContains(report.get("notes").toString(), "/ by zero, and no longer does");
    }

    @Test
    void shouldSayHowManyInstancesAreLeftOut()
    {
        final ObjectNode report = VersionCheck.run(
            List.of(dir.resolve("game-1")), newJar, "", 3, JSON.createObjectNode(), Duration.ZERO, (line) -> {});

        assertEquals("[{\"count\":5,\"reason\":\"older than the newest 3\"}," +
            "{\"count\":3,\"reason\":\"the time of the check has ended\"}]", report.get("leftOut").toString());
    }
}

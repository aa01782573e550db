package io.muster.game.jar;

import io.muster.game.AttributeSchema;
import io.muster.game.GameType;
import io.muster.game.Rehearsal;
import io.muster.game.journal.Journal;
import io.muster.game.runner.GameRunner;
import io.muster.game.runner.GameSetup;
import io.muster.game.runner.PreparedGame;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;

import static io.muster.game.GameParameters.NONE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class GameJarTest
{
    private static final String SOURCE = """
        package author;
        public class Toy implements io.muster.game.Game
        {
            public static class Type implements io.muster.game.GameType
            {
                public String name() { return "toy"; }
                public int seatsMax() { return SEATS; }
                public io.muster.game.Game newGame() { return new Toy(); }
            }
            public void init(final io.muster.game.Stage stage) { }
            public String toString() { return "TEXT"; }
        }
        """;

    /** Throws in each call in which the context class loader does not find the service of this version of the jar. */
    private static final String SERVICE_USER = """
        package author;
        import io.muster.game.*;
        public class Toy implements LoadingGame
        {
            public interface Rules { }
            public static class Classic implements Rules { }
            static int find() { java.util.ServiceLoader.load(Rules.class).findFirst().orElseThrow(); return 0; }
            public static class Type implements GameType
            {
                public Type() { find(); }
                public String name() { return "toy"; }
                public int seatsMax() { return 2; }
                public int spectatorsMax() { return 1; }
                public Game newGame() { find(); return new Toy(); }
            }
            public long load(GameParameters parameters) { return find(); }
            public void init(Stage stage) { find(); stage.setTimer(0, 1); }
            public boolean joinAttempt(int seat, Player player) { return find() == 0; }
            public void join(int seat, Player player) { find(); }
            public boolean spectateAttempt(int spectator, Player player) { return find() == 0; }
            public void input(int seat, org.agrona.DirectBuffer payload, int offset, int length) { find(); }
            public void timer(int timer) { find(); }
            public void tick(long tick) { find(); }
            public int snapshot(org.agrona.MutableDirectBuffer buffer, int offset) { return find(); }
            public void restore(org.agrona.DirectBuffer buffer, int offset, int length) { find(); }
        }
        """;

    private final List<List<GameType>> loaded = new ArrayList<>();
    private final List<String> reports = new ArrayList<>();

    @TempDir
    private Path folder;
    private int builds;

    private Path build(final String text, final int seats) throws IOException
    {
        return build(SOURCE.replace("TEXT", text).replace("SEATS", Integer.toString(seats)));
    }

    /** Builds the jar and sets a unique time, since two builds within a millisecond would look the same. */
    private Path build(final String code) throws IOException
    {
        final Path jar = ToyJar.build(folder, code);
        Files.setLastModifiedTime(jar, FileTime.fromMillis(1_000_000L * ++builds));
        return jar;
    }

    private void reload(final GameJar jar)
    {
        jar.reloadIfChanged(loaded::add, reports::add);
        jar.reloadIfChanged(loaded::add, reports::add);
    }

    @Test
    void shouldRefuseAGameThatWouldMissItsCallsForMethodsOf022749e() throws IOException
    {
        final String former = SOURCE.replace("SEATS", "2")
            .replace("public void init", "public void join(int seat, String name) { } public void init");
        final Path jar = build(former);

        final String message = assertThrows(CodedException.class, () -> new GameJar(jar)).getMessage();

        assertTrue(message.contains("author.Toy.join(int, java.lang.String) is never called: implement"), message);
        assertEquals(1, new GameJar(build(former.replace("public void init",
            "public void join(int seat, io.muster.game.Player player) { } public void init"))).types().size());
    }

    @Test
    void shouldUseTheRebuiltGameForNewInstancesOnly() throws IOException
    {
        final GameJar jar = new GameJar(build("first", 4));
        final GameType type = jar.types().get(0);
        final Object running = type.newGame();

        build("second", 4);
        reload(jar);

        assertEquals("first", running.toString());
        assertEquals("first", type.newGame().toString());
        assertEquals("second", jar.types().get(0).newGame().toString());
        assertEquals(List.of(jar.types()), loaded);
        assertTrue(reports.get(0).startsWith("new instances of toy use the new "), reports::toString);
    }

    @Test
    void shouldKeepThePreviousVersionWhenTheNewOneIsBrokenOrChangesADeclaration() throws IOException
    {
        final Path file = build("first", 4);
        final GameJar jar = new GameJar(file);

        Files.writeString(file, "no jar");
        reload(jar);
        build("second", 5);
        reload(jar);

        assertEquals("first", jar.types().get(0).newGame().toString());
        assertEquals(2, reports.size(), reports::toString);
        assertTrue(reports.get(0).startsWith("M0150 "), reports::toString);
        assertTrue(reports.get(1).contains("seatsMax 4 is seatsMax 5 now"), reports::toString);
    }

    @Test
    void shouldLetEveryCallFindTheServicesOfItsOwnVersionOfTheJar() throws IOException
    {
        final ClassLoader outer = Thread.currentThread().getContextClassLoader();
        final Path file = build(SERVICE_USER);
        final GameJar jar = new GameJar(file);
        final GameType type = jar.types().get(0);
        final PreparedGame old = new PreparedGame(new GameSetup(type, new AttributeSchema(type), 2, 1, NONE));
        Files.setLastModifiedTime(file, FileTime.fromMillis(1));
        reload(jar);

        final Rehearsal rehearsal = new Rehearsal(type, 1);
        assertTrue(rehearsal.join(0, "ann") && rehearsal.spectate(0, "cid"));
        rehearsal.input(0, NONE.bytes());
        rehearsal.tick();
        assertEquals(1, rehearsal.restored().currentTick());
        assertTrue(new GameRunner(old.setup(), Journal.off().of(1, old), null).init());
        assertTrue(reports.get(0).startsWith("new instances of toy use the new "), reports::toString);
        assertSame(outer, Thread.currentThread().getContextClassLoader());
    }

    @Test
    void shouldRejectAJarWithoutAGame() throws IOException
    {
        final Path file = Files.writeString(folder.resolve("empty.jar"), "");

        assertEquals(ErrorCode.GAME_JAR_UNUSABLE,
            assertThrows(CodedException.class, () -> new GameJar(file)).error());
    }
}

package io.muster.game.jar;

import io.muster.game.GameType;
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
import java.util.spi.ToolProvider;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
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

    private final List<String> reports = new ArrayList<>();

    @TempDir
    private Path folder;
    private int builds;

    /** Builds the jar and sets a unique time, since two builds within a millisecond would look the same. */
    private Path build(final String text, final int seats) throws IOException
    {
        final Path classes = Files.createDirectories(folder.resolve("classes"));
        final Path source = Files.writeString(folder.resolve("Toy.java"),
            SOURCE.replace("TEXT", text).replace("SEATS", Integer.toString(seats)));
        run("javac", "-proc:none", "-d", classes.toString(), "-cp", System.getProperty("java.class.path"),
            source.toString());
        final Path services = Files.createDirectories(classes.resolve("META-INF/services"));
        Files.writeString(services.resolve(GameType.class.getName()), "author.Toy$Type\n");
        final Path jar = folder.resolve("toy.jar");
        run("jar", "--create", "--file", jar.toString(), "-C", classes.toString(), ".");
        Files.setLastModifiedTime(jar, FileTime.fromMillis(1_000_000L * ++builds));
        return jar;
    }

    private static void run(final String tool, final String... arguments)
    {
        assertEquals(0, ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments));
    }

    private void reload(final GameJar jar)
    {
        jar.reloadIfChanged(reports::add);
        jar.reloadIfChanged(reports::add);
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
        assertEquals("second", type.newGame().toString());
        assertNotSame(running.getClass(), type.newGame().getClass());
        assertSame(type, jar.types().get(0));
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
    void shouldRejectAJarWithoutAGame() throws IOException
    {
        final Path file = Files.writeString(folder.resolve("empty.jar"), "");

        assertEquals(ErrorCode.GAME_JAR_UNUSABLE,
            assertThrows(CodedException.class, () -> new GameJar(file)).error());
    }
}

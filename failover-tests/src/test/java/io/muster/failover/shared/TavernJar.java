package io.muster.failover.shared;

import io.muster.failover.sdk.declared.Declaration;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Builds a typed game, such as Tavern, as its author would: with the compiler and the annotation processor. */
public final class TavernJar
{
    private static final Path SOURCES = Path.of(System.getProperty("muster.root"), "failover-tests/src/test");

    private TavernJar()
    {
    }

    /**
     * Writes {@code tavern.jar} with the games Tavern and Swarm and the service Bar into a folder, and returns the
     * file.
     */
    public static Path writeTo(final Path folder) throws IOException
    {
        Files.writeString(Files.createDirectories(folder.resolve("tavern/muster/config")).resolve("menu.json"),
            "{\"dish\": \"crêpe\", \"cost\": 3}");
        return writeTo(folder, "tavern",
            Stream.of("tavern/Tavern.java", "tavern/Bar.java", "swarm/Swarm.java").map(SOURCES::resolve).toList());
    }

    /** Writes {@code square.jar} into a folder, and returns the file. */
    public static Path writeSquareTo(final Path folder) throws IOException
    {
        return writeTo(folder, "square",
            Stream.of("square/Square.java", "square/Village.java", "square/Crypt.java").map(SOURCES::resolve).toList());
    }

    /**
     * Writes a jar with the game of the {@link Declaration} of each seed.
     *
     * @param others the source files of further games.
     */
    public static Path writeDeclaredTo(final Path folder, final List<Integer> seeds, final Path... others)
        throws IOException
    {
        final List<Path> sources = new ArrayList<>(List.of(others));
        for (final int seed : seeds)
        {
            sources.add(Files.writeString(folder.resolve("G" + seed + ".java"), Declaration.of(seed)));
        }
        return writeTo(folder, "declared", sources);
    }

    private static Path writeTo(final Path folder, final String name, final List<Path> sources) throws IOException
    {
        final String classes = Files.createDirectories(folder.resolve(name)).toString();
        final Path jar = folder.resolve(name + ".jar");
        run("javac", Stream.concat(Stream.of("-processor", "io.muster.game.typed.processor.RulesCompiler",
            "-implicit:none", "-cp", System.getProperty("java.class.path"), "-d", classes),
            sources.stream().map(Path::toString)).toArray(String[]::new));
        run("jar", "--create", "--file", jar.toString(), "-C", classes, ".");
        return jar;
    }

    private static void run(final String tool, final String... arguments)
    {
        final StringWriter text = new StringWriter();
        final PrintWriter out = new PrintWriter(text, true);
        assertEquals(0, ToolProvider.findFirst(tool).orElseThrow().run(out, out, arguments), text::toString);
    }
}

package io.muster.game.jar;

import io.muster.game.GameType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Builds the jar of an author from the source of the class {@code author.Toy}. */
final class ToyJar
{
    private ToyJar()
    {
    }

    static Path build(final Path folder, final String code) throws IOException
    {
        final Path classes = Files.createDirectories(folder.resolve("classes"));
        final Path source = Files.writeString(folder.resolve("Toy.java"), code);
        run("javac", "-proc:none", "-d", classes.toString(), "-cp", System.getProperty("java.class.path"),
            source.toString());
        final Path services = Files.createDirectories(classes.resolve("META-INF/services"));
        Files.writeString(services.resolve(GameType.class.getName()), "author.Toy$Type\n");
        Files.writeString(services.resolve("author.Toy$Rules"), "author.Toy$Classic\n");
        final Path jar = folder.resolve("toy.jar");
        run("jar", "--create", "--file", jar.toString(), "-C", classes.toString(), ".");
        return jar;
    }

    private static void run(final String tool, final String... arguments)
    {
        assertEquals(0, ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments));
    }
}

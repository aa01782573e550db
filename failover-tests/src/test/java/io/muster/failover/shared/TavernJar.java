package io.muster.failover.shared;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Builds a typed game, such as Tavern, as its author would: with the compiler and the annotation processor. */
public final class TavernJar
{
    private static final Path SOURCES = Path.of(System.getProperty("muster.root"), "failover-tests/src/test");

    private TavernJar()
    {
    }

    /** Writes {@code tavern.jar} into a folder, and returns the file. */
    public static Path writeTo(final Path folder) throws IOException
    {
        return writeTo(folder, "tavern", "Tavern.java");
    }

    static Path writeTo(final Path folder, final String game, final String source) throws IOException
    {
        final String classes = Files.createDirectory(folder.resolve(game)).toString();
        final Path jar = folder.resolve(game + ".jar");
        run("javac", "-processor", "io.muster.game.typed.processor.RulesCompiler", "-implicit:none",
            "-cp", System.getProperty("java.class.path"), "-d", classes,
            SOURCES.resolve(game + "/" + source).toString());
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

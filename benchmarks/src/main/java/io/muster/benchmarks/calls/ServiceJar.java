package io.muster.benchmarks.calls;

import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;

/** Compiles a service as the build of a project does. */
public final class ServiceJar
{
    /** A jar must have a game. */
    private static final String GAME = """
        package idle;
        import io.muster.game.typed.*;
        @Rules(name = "idle", seatsMax = 1)
        public final class Idle extends TypedGame<Idle.Board> { static final class Board { int none; } }
        """;

    private ServiceJar()
    {
    }

    /** Returns a jar in an existing folder. @param source of a class that is not public. */
    public static Path write(final Path folder, final String source) throws IOException
    {
        final String classes = Files.createDirectory(folder.resolve("classes")).toString();
        final Path jar = folder.resolve("services.jar");
        run("javac", "-processor", "io.muster.game.typed.processor.RulesCompiler", "-implicit:none", "-d", classes,
            "-cp", System.getProperty("java.class.path"),
            Files.writeString(folder.resolve("Idle.java"), GAME).toString(),
            Files.writeString(folder.resolve("Source.java"), source).toString());
        run("jar", "--create", "--file", jar.toString(), "-C", classes, ".");
        return jar;
    }

    private static void run(final String tool, final String... arguments)
    {
        final StringWriter text = new StringWriter();
        final PrintWriter out = new PrintWriter(text, true);
        if (ToolProvider.findFirst(tool).orElseThrow(() -> ErrorCode.LOAD_ENDED.exception("this needs a JDK"))
            .run(out, out, arguments) != 0)
        {
            throw new IllegalStateException(text.toString());
        }
    }
}

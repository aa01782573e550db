package io.muster.console.command;

import io.muster.node.error.ErrorCode;
import picocli.CommandLine.Option;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** The option {@code --games} of commands that run an author's games. */
public final class GameJarsOption
{
    @Option(
        names = "--games",
        paramLabel = "JAR",
        split = ",",
        description = "jars with your own games; new instances use a rebuilt jar at once")
    private List<Path> jars = List.of();

    /** Returns the value of the setting {@code game.jars}; empty without jars. */
    public String setting()
    {
        jars.forEach(GameJarsOption::requireReadable);
        return jars.stream().map((jar) -> jar.toAbsolutePath().normalize().toString()).collect(Collectors.joining(","));
    }

    static void requireReadable(final Path jar)
    {
        if (!Files.isReadable(jar))
        {
            throw ErrorCode.OPTION_INVALID.exception("there is no " + jar);
        }
    }
}

package io.muster.console.command;

import io.muster.game.jar.LibraryWarnings;
import io.muster.node.text.JarList;
import io.muster.server.project.JarGameNames;
import picocli.CommandLine.Option;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** The option {@code --games} of commands that run an author's games. */
public final class GameJarsOption
{
    private static final int MISSING_SHOWN_MAX = 5;

    @Option(
        names = "--games",
        paramLabel = "JAR",
        split = ",",
        description = "jars with your own games; new instances use a rebuilt jar at once")
    private List<Path> jars = List.of();

    /** Returns the value of the setting {@code game.jars}; empty without jars. */
    public String setting()
    {
        JarList.rejoined(jars).forEach(JarGameNames::requireReadable);
        return JarList.textOf(JarList.rejoined(jars).stream().map((jar) -> jar.toAbsolutePath().normalize()).toList());
    }

    /** Prints a warning for each of these jars that lacks a library. */
    public void warnOfMissingClasses(final PrintWriter out)
    {
        JarList.rejoined(jars).forEach((jar) -> warnOfMissingClasses(jar, out));
    }

    /** Only a warning, since a game may never run the code that needs the class. */
    public static void warnOfMissingClasses(final Path jar, final PrintWriter out)
    {
        final List<String> missing = JarGameNames.missingClasses(jar);
        LibraryWarnings.of(jar).forEach((warning) -> out.println("muster: " + warning));
        if (!missing.isEmpty())
        {
            out.println("Warning: " + jar + " lacks classes that its games use: " +
                missing.stream().limit(MISSING_SHOWN_MAX).collect(Collectors.joining(", ")) +
                ". Bundle the libraries into the jar, as the project of `muster new` does.");
        }
    }
}

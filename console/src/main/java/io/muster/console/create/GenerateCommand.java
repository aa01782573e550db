package io.muster.console.create;

import io.muster.console.command.JarGameNames;
import io.muster.console.command.MusterCommand;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.ErrorCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** {@code muster generate}: writes the types of typed games for their clients. */
@Command(
    name = "generate",
    header = "Write the types of your typed games for a client.",
    description = "One file for each typed game of the jar, with its state, inputs and events. It replaces the file " +
        "of an earlier run.",
    footer = "  ./muster generate my-game/target/my-game.jar --typescript web/src/games")
public final class GenerateCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "JAR", description = "the jar with your games")
    private Path jar;

    @Option(names = "--typescript", paramLabel = "DIRECTORY", required = true,
        description = "where the modules for @muster/client are written")
    private Path folder;

    @Override
    public Integer call()
    {
        final List<String> names = JarGameNames.of(jar);
        final List<String> sources = JarGameNames.typeScript(jar);
        if (sources.stream().allMatch(String::isEmpty))
        {
            throw ErrorCode.GAME_JAR_UNUSABLE.exception(
                jar + " has no game with @Rules, only games of bytes: " + String.join(", ", names));
        }

        for (int i = 0; i < names.size(); i++)
        {
            if (!sources.get(i).isEmpty())
            {
                write(folder.resolve(names.get(i).replaceAll("[^\\w-]", "-") + ".ts"), sources.get(i));
            }
        }
        return 0;
    }

    private void write(final Path file, final String source)
    {
        try
        {
            DurableFiles.createDirectories(folder);
            DurableFiles.write(file, source);
        }
        catch (final IOException ex)
        {
            throw ErrorCode.FILE_UNWRITABLE.exception("cannot write " + file + ": " + ex, ex);
        }
        spec.commandLine().getOut().println(file + " is written.");
    }
}

package io.muster.console.create;

import io.muster.console.command.MusterCommand;
import io.muster.node.error.ErrorCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;

/** {@code muster update}: moves a project to this Muster. */
@Command(
    name = "update",
    header = "Move a project to this version of Muster.",
    description = "Replaces the game API and the SDK in DIRECTORY/lib, and their versions in the build files. It" +
        " changes no source of the game.",
    footer = "  ./muster update my-game")
public final class UpdateCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "DIRECTORY", description = "a project of `muster new`")
    private Path root;

    @Override
    public Integer call()
    {
        final PrintWriter out = spec.commandLine().getOut();
        try
        {
            final MusterFiles muster = new MusterFiles(MusterFiles.homeOfThisProcess());
            final ProjectUpdate update = new ProjectUpdate(root.toAbsolutePath().normalize(), muster);
            final List<String> changed = update.run();
            out.println(root + " has Muster " + muster.version +
                (changed.isEmpty() ? " already." : " now. Changed: lib, " + String.join(", ", changed) + "."));
            return 0;
        }
        catch (final IOException ex)
        {
            throw ErrorCode.FILE_UNWRITABLE.exception("cannot update " + root + ": " + ex, ex);
        }
    }
}

package io.muster.console.operate.node;

import io.muster.codecs.OperationKind;
import io.muster.console.command.MusterCommand;
import io.muster.console.operate.Confirmation;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Replaces a master whose disk is lost or damaged, or moves the work of a node to another one. */
@Command(
    name = "replace",
    header = "Replace a lost master, or a node by another one.",
    description = {
        "A master starts with an empty directory and copies the data of the others. Its earlier directory is renamed," +
            " not deleted. A node of another kind stops after its successor is ready."
    },
    exitCodeList = {
        "0:the new process is ready",
        "2:there is no such node, or the confirmation is missing",
        "3:the node does not start",
        "4:refused, nothing was changed",
        "6:the operation was cancelled"
    },
    footer = {
        "  ./muster replace master-0 --confirm master-0",
        "  ./muster replace game-1 --by game-2 --yes"
    })
public final class ReplaceCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private NodeOptions options;

    @Mixin
    private GraceOption grace;

    @Parameters(paramLabel = "NODE", description = "such as master-0 or game-1")
    private String name;

    @Option(names = "--by", paramLabel = "NODE", description = "the node that takes over the work; not for masters")
    private String successor;

    @Option(names = "--confirm", paramLabel = "MASTER", description = "repeat the name of the master to confirm")
    private String confirmed;

    @Override
    public Integer call()
    {
        if (options.isRemote())
        {
            if (successor == null)
            {
                throw options.cluster.unfit("--by, or for a master the files of its machine; use --data there");
            }
            return options.request(grace.addTo(options.change("replace", name, null).put("by", successor), false),
                "Stop " + name + " after the start of " + successor + "?");
        }
        final NodeChange change = new NodeChange(options, name);
        final boolean isMaster = change.node().spec().kind() == ProcessKind.MASTER;
        if (isMaster == (successor != null))
        {
            throw new ParameterException(spec.commandLine(), isMaster ?
                "a master is replaced by a new process with the same name, so --by is not possible" :
                "name the node that takes over the work with --by");
        }
        if (!isMaster)
        {
            final NodeChange other = new NodeChange(options, successor);
            if (other.node().spec().kind() != change.node().spec().kind() || successor.equals(name))
            {
                throw new ParameterException(spec.commandLine(), successor + " cannot do the work of " + name);
            }
            other.start(null);
            change.stop(OperationKind.REPLACE, grace.drain(), null);
        }
        else if (options.cluster.data().isPresent())
        {
            Confirmation.requireName(name, confirmed, name + " loses its data and copies those of the others");
            change.replaceMaster(this::setAside);
        }
        else
        {
            throw new ParameterException(spec.commandLine(),
                "a host agent does not change files: stop " + name + ", rename its master.dir, and start it");
        }
        return options.finish();
    }

    private void setAside(final LocalNode master)
    {
        final Path directory = options.cluster.requireData().resolve(master.name());
        try
        {
            if (Files.exists(directory))
            {
                final Path aside =
                    directory.resolveSibling(master.name() + ".replaced-" + System.currentTimeMillis());
                DurableFiles.rename(directory, aside);
                options.text().println("The earlier data are in " + aside + ".");
            }
        }
        catch (final IOException ex)
        {
            throw new CodedException(ErrorCode.FILE_UNWRITABLE, "cannot rename " + ex.getMessage());
        }
    }
}

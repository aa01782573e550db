package io.muster.console.operate.node;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.DataFolderOption;
import io.muster.console.command.JsonFileOption;
import io.muster.console.local.BackgroundCluster;
import io.muster.console.local.HostsFile;
import io.muster.console.local.LocalCluster;
import io.muster.console.operate.Confirmation;
import io.muster.console.operate.Operation;
import io.muster.console.operate.OperationRequest;
import io.muster.node.error.ErrorCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.nio.file.Path;

/** Options of the commands that start and stop nodes. */
public final class NodeOptions
{
    @Mixin
    DataFolderOption dataOption;

    @Option(names = "--hosts", paramLabel = "FILE",
        description = "lists the nodes and host agents of a cluster elsewhere")
    Path hostsFile;

    @Option(names = {"-y", "--yes"}, description = "do not ask for a confirmation")
    boolean isConfirmed;

    @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "",
        description = "recorded with the operation, at most 160 bytes")
    String reason;

    @Option(names = "--json", description = "print the operation as JSON")
    private boolean isJson;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    private ObjectNode result = JsonNodeFactory.instance.objectNode();

    public boolean isJson()
    {
        return isJson;
    }

    /** Returns the writer for sentences and progress. With {@code --json} it is standard error. */
    public PrintWriter text()
    {
        return isJson ? spec.commandLine().getErr() : spec.commandLine().getOut();
    }

    /** Stores the operation for {@link #finish}. */
    void onEnded(final Operation operation)
    {
        result = operation.row();
    }

    /** Prints the last operation for {@code --json}, or an empty object without one. Returns the exit status. */
    int finish()
    {
        if (isJson)
        {
            spec.commandLine().getOut().println(JsonFileOption.pretty(result));
        }
        return 0;
    }

    /** Asks the operator once. Fails with CONFIRMATION_MISSING if there is no terminal. */
    public boolean confirm(final String question)
    {
        isConfirmed = isConfirmed || Confirmation.ask(question);
        return isConfirmed;
    }

    /** Returns the cluster. @throws io.muster.node.error.CodedException NOT_UP, or an error in the hosts file. */
    public LocalCluster cluster()
    {
        return hostsFile == null ? BackgroundCluster.find(dataOption.data) : HostsFile.read(hostsFile).cluster();
    }

    /** @throws io.muster.node.error.CodedException as {@link #cluster}, or HOST_REFUSED. */
    HostedNodes control()
    {
        if (hostsFile == null && BackgroundCluster.supervisor(BackgroundCluster.file(dataOption.data)).isEmpty())
        {
            throw ErrorCode.HOST_REFUSED.exception("no host agent runs; the cluster was started with --no-restart");
        }
        final Path file = hostsFile == null ? HostsFile.in(dataOption.data) : hostsFile;
        return new HostedNodes(HostsFile.read(file), OperationRequest.operator(), reason);
    }

    /** Returns the reason of the operator, or an empty text. */
    public String reason()
    {
        return reason;
    }
}

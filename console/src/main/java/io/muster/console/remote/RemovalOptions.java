package io.muster.console.remote;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.codecs.OperationKind;
import io.muster.codecs.TargetKind;
import io.muster.console.command.JsonFileOption;
import io.muster.console.find.Records;
import io.muster.console.find.Replicas;
import io.muster.console.find.TargetFinder;
import io.muster.console.local.BackgroundCluster;
import io.muster.console.local.LocalCluster;
import io.muster.console.local.ProcessKind;
import io.muster.console.operate.Confirmation;
import io.muster.console.operate.OperationClient;
import io.muster.console.operate.OperationRequest;
import io.muster.console.operate.OperationTarget;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.PrintWriter;

/** The options and the steps of commands that log a user out or close an instance. */
public final class RemovalOptions
{
    @Mixin
    private ServerOption server;

    @Option(names = {"-y", "--yes"}, description = "do not ask for a confirmation")
    private boolean isConfirmed;

    @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "",
        description = "sent to the players and recorded with the operation, at most 160 bytes")
    private String reason;

    @Option(names = "--json", description = "print the operation as JSON")
    private boolean isJson;

    /**
     * Asks for a confirmation, and carries out the operation.
     *
     * @param question for the operator.
     * @param done     printed at the end.
     */
    void run(
        final PrintWriter out, final OperationKind kind, final String target, final String question, final String done)
    {
        if (!isConfirmed && !Confirmation.ask(question))
        {
            out.println("Nothing was changed.");
            return;
        }
        final JsonNode operation = server.isRemote() ? runRemote(kind, target) : runLocal(kind, target);
        out.println(isJson ? JsonFileOption.pretty(operation) : done);
    }

    private JsonNode runRemote(final OperationKind kind, final String target)
    {
        return new RemoteOperations(server.client()).begin(RemoteOperations.request(kind, target, reason)).row();
    }

    private JsonNode runLocal(final OperationKind kind, final String target)
    {
        final LocalCluster cluster = BackgroundCluster.find(server.data());
        final TargetFinder finder =
            new TargetFinder(new Records(new Replicas(cluster, cluster.nodes(ProcessKind.MASTER))));
        final OperationTarget found = kind == OperationKind.KICK ?
            new OperationTarget(TargetKind.USER, finder.userId(target)) :
            new OperationTarget(TargetKind.INSTANCE, finder.instanceId(target));
        return new OperationClient(cluster).begin(OperationRequest.of(kind, found, reason)).row();
    }
}

package io.muster.console.remote;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.console.cluster.ClusterOption;
import io.muster.console.operate.Confirmation;
import io.muster.operations.cluster.Cluster;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.PrintWriter;

/** The options and the steps of commands that log a user out or close an instance. */
public final class RemovalOptions
{
    @Mixin
    private ClusterOption options;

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
        final PrintWriter out, final String kind, final String target, final String question, final String done)
    {
        if (!isConfirmed && !Confirmation.ask(question))
        {
            out.println("Nothing was changed.");
            return;
        }
        final JsonNode operation = options.cluster().begin(Cluster.change(kind, target, reason)).operation().row();
        out.println(isJson ? operation.toPrettyString() : done);
    }
}

package io.muster.console.operate.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.cluster.ClusterOption;
import io.muster.console.operate.Confirmation;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.cluster.BegunOperation;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.host.ClusterFile;
import io.muster.operations.local.BackgroundCluster;
import io.muster.operations.operate.GameForecast;
import io.muster.operations.operate.Operation;
import io.muster.operations.operate.OperationClient;
import io.muster.operations.operate.OperationRequest;
import io.muster.operations.operate.OperationText;
import io.muster.operations.operate.Operations;
import io.muster.operations.operate.node.HostedNodes;
import io.muster.operations.operate.node.NodeOperation;
import io.muster.operations.progress.ProgressLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.util.function.Supplier;

/** Options of the commands that start and stop nodes. */
public final class NodeOptions
{
    @Mixin
    ClusterOption cluster;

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
            spec.commandLine().getOut().println(result.toPrettyString());
        }
        return 0;
    }

    /** Asks the operator once. Fails with CONFIRMATION_MISSING if there is no terminal. */
    public boolean confirm(final String question)
    {
        isConfirmed = isConfirmed || Confirmation.ask(question);
        return isConfirmed;
    }

    /** Names the games that a change cannot move, also with {@code --yes}, and then asks. */
    private boolean confirm(final Cluster remote, final ObjectNode change, final String question)
    {
        if (change.path("target").asText().matches(".*(all|game).*"))
        {
            forecast(() -> remote.forecast(change));
        }
        return confirm(question);
    }

    /** Prints the sentences of a {@link GameForecast}. */
    public void forecast(final Supplier<JsonNode> forecast)
    {
        GameForecast.print(forecast, text()::println);
        text().flush();
    }

    /** Carries out a change with the host agents, and returns its ended operation. */
    Operation run(final HostedNodes control, final NodeOperation change)
    {
        final OperationClient client = operations(control);
        final Operation begun = client.begin(change.request());
        return countingGames(client, begun, () -> client.run(begun, change.steps()));
    }

    /** Waits for the end of an operation, and prints its counts of games. One that fails may have ended games too. */
    Operation countingGames(final Operations client, final Operation begun, final Supplier<Operation> rest)
    {
        try
        {
            final Operation ended = rest.get();
            OperationText.games(ended).ifPresent(text()::println);
            return ended;
        }
        catch (final CodedException failure)
        {
            try
            {
                OperationText.games(client.find(begun.id())).ifPresent(text()::println);
            }
            catch (final CodedException unread)
            {
                failure.addSuppressed(unread);
            }
            throw failure;
        }
    }

    public ClusterOption clusterOption()
    {
        return cluster;
    }

    /** True if the admin API carries out the change, with the host agents that it knows. */
    public boolean isRemote()
    {
        return cluster.isRemote();
    }

    /** Returns the request for the admin API. @param build null for the same as before. */
    ObjectNode change(final String kind, final String target, final String build)
    {
        final ObjectNode change = Cluster.change(kind, target, reason);
        return build == null ? change : change.put("build", build);
    }

    /**
     * Lets the admin API carry out a change, and shows its progress.
     *
     * @param question for the operator; null to ask none.
     * @return the exit status.
     */
    int request(final ObjectNode change, final String question)
    {
        final Cluster remote = cluster.cluster();
        if (question == null || confirm(remote, change, question))
        {
            final BegunOperation begun = remote.begin(change);
            onEnded(countingGames(remote, begun.operation(), () -> begun.finish(new ProgressLine(text()))));
        }
        text().println(result.path("phase").asText("Nothing was changed") + ".");
        return finish();
    }

    /** @throws io.muster.node.error.CodedException NOT_UP, HOST_REFUSED, or an error in the hosts file. */
    HostedNodes control()
    {
        if (cluster.data().map(BackgroundCluster::file).map(ClusterFile::server).isPresent())
        {
            throw ErrorCode.SERVER_IS_ONE_PROCESS.exception("all nodes of a server run in one process");
        }
        if (cluster.data().filter((data) -> BackgroundCluster.supervisor(BackgroundCluster.file(data)).isEmpty())
            .isPresent())
        {
            throw ErrorCode.HOST_REFUSED.exception("no host agent runs; the cluster was started with --no-restart");
        }
        return new HostedNodes(cluster.hostsFile(), OperationRequest.operator(), reason);
    }

    /** Returns a client that shows long waits, and names the processes that have restarted. */
    OperationClient operations(final HostedNodes control)
    {
        return new OperationClient(control.cluster(), control::cluster, cluster.notice());
    }

    /** Returns the reason of the operator, or an empty text. */
    public String reason()
    {
        return reason;
    }
}

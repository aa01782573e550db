package io.muster.console.operate.watch;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.ArgumentChecks;
import io.muster.console.command.DurationConverter;
import io.muster.console.command.MusterCommand;
import io.muster.console.operate.Confirmation;
import io.muster.console.operate.node.NodeChange;
import io.muster.console.operate.node.NodeOptions;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.operate.DrainOptions;
import io.muster.operations.operate.Operation;
import io.muster.operations.operate.OperationRequest;
import io.muster.operations.operate.OperationText;
import io.muster.operations.operate.Operations;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Drains a node. */
@Command(
    name = "drain",
    abbreviateSynopsis = true,
    header = "Take all players or instances off a node, so that it can stop.",
    description = {
        "${bundle:kinds.drains} Players move evenly over the time of --spread. They keep their seats, and are" +
            " disconnected for a moment only. The games of a draining node are notified.",
        "",
        "The drain continues when this command is ended. Afterwards the node takes nobody until it restarts, or until" +
            " the drain is cancelled."
    },
    exitCodeList = {
        "0:the node is empty, and can be stopped",
        "2:there is no such node, or no terminal to ask for a confirmation",
        "4:refused, nothing was changed",
        "5:the result is not known yet",
        "6:the deadline has passed and players or instances are left, or the drain was cancelled"
    },
    footer = {
        "  ./muster drain session-1",
        "  ./muster drain game-2 --move --deadline 2h --at-deadline stop --reason \"new kernel\"",
        "  ./muster drain session-1 --cancel"
    })
public final class DrainCommand implements MusterCommand
{
    /** A player may have connected between the end of the drain and the stop. */
    private static final Duration LATE_PLAYERS = Duration.ofSeconds(5);

    @Spec
    private CommandSpec spec;

    @Mixin
    private NodeOptions options;

    @Parameters(paramLabel = "NODE", description = "such as session-1 or game-2, or the id of a node")
    private String name;

    @Option(names = "--deadline", paramLabel = "TIME", defaultValue = "1h", converter = DurationConverter.class,
        description = "end the drain after this time (${DEFAULT-VALUE})")
    private long deadlineNs;

    @Option(names = "--at-deadline", paramLabel = "ACTION", defaultValue = "keep",
        description = "if players or instances are left then: keep them, stop them, or cancel the drain" +
            " (${DEFAULT-VALUE})")
    private String atDeadline;

    @Option(names = "--spread", paramLabel = "TIME", defaultValue = "30s", converter = DurationConverter.class,
        description = "session nodes: move the players over this time (${DEFAULT-VALUE})")
    private long spreadNs;

    @Option(names = "--joins", description = "game nodes: running instances still accept players")
    private boolean allowsJoins;

    @Option(names = "--move", description = "game nodes: move the instances to other nodes")
    private boolean moves;

    @Option(names = "--keep", description = "the node takes nobody after a restart either")
    private boolean isKept;

    @Option(names = "--force", description = "drain the node even if no other one can take new players or instances")
    private boolean isForced;

    @Option(names = "--confirm", paramLabel = "NODE", description = "with --force: repeat the name of the node")
    private String confirmed;

    @Option(names = "--detach", description = "do not wait until the node is empty")
    private boolean isDetached;

    @Option(names = "--cancel", description = "let the node take players and instances again")
    private boolean isCancelled;

    @Option(names = "--status", description = "show the last drain of the node")
    private boolean isStatus;

    @Option(names = "--stop", description = "stop the process of the node when it is empty")
    private boolean isStopped;

    @Override
    public Integer call()
    {
        if (!atDeadline.matches("keep|stop|cancel"))
        {
            throw new ParameterException(spec.commandLine(), "--at-deadline is keep, stop or cancel");
        }
        if (isStopped && isDetached)
        {
            throw new ParameterException(spec.commandLine(), "--stop waits until the node is empty, so not --detach");
        }
        if (deadlineNs < TimeUnit.SECONDS.toNanos(1) || deadlineNs > OperationRequest.TIMEOUT_MAX.toNanos() ||
            spreadNs > TimeUnit.HOURS.toNanos(1))
        {
            throw new ParameterException(
                spec.commandLine(), "--deadline is from 1s to 168h, and --spread at most 1h");
        }
        if (isStatus || isCancelled)
        {
            ArgumentChecks.warnOfIgnored(spec.commandLine(), isStatus ? "beside --status" : "beside --cancel",
                isStatus ? "--cancel" : "--status", "--deadline", "--at-deadline", "--spread", "--joins", "--move",
                "--keep", "--force", "--stop");
        }
        options.clusterOption().refuseWithServer("--stop");
        final Cluster client = options.clusterOption().cluster();
        final DrainedNode node = DrainedNode.find(client, name, options.isRemote());
        if (isStatus)
        {
            print(client, lastOf(client, node), node);
        }
        else if (isCancelled)
        {
            final Operation cancelled = client.cancel(lastOf(client, node).id(), OperationRequest.operator());
            out().println(options.isJson() ? cancelled.row().toPrettyString() :
                node + " takes players and instances again. Those that were moved stay where they are.");
        }
        else
        {
            drain(client, node);
        }
        return 0;
    }

    private void drain(final Cluster client, final DrainedNode node)
    {
        if (node.kind() == ProcessKind.GAME)
        {
            options.forecast(() -> client.forecast(change(node)));
        }
        if (isForced)
        {
            Confirmation.requireName(name, confirmed, "no other node may be left for new players or instances");
        }
        else if (!options.confirm(node.question(moves)))
        {
            out().println("Nothing was changed.");
            return;
        }
        final Operation begun = client.begin(change(node)).operation();
        if (isDetached)
        {
            print(client, begun, node);
            return;
        }
        final PrintWriter progress = options.text();
        final Operation ended =
            new OperationWatch(client, progress, (it) -> DrainText.progress(it, node)).await(begun);
        print(client, ended, node);
        ended.requireDone();
        if (isStopped)
        {
            new NodeChange(options, node.name()).stop(DrainOptions.beforeStop(LATE_PLAYERS));
        }
    }

    private ObjectNode change(final DrainedNode node)
    {
        return Cluster.change("drain", String.valueOf(node.id()), options.reason())
            .put("deadlineMs", TimeUnit.NANOSECONDS.toMillis(deadlineNs)).put("atDeadline", atDeadline)
            .put("spreadMs", TimeUnit.NANOSECONDS.toMillis(spreadNs))
            .put("joins", allowsJoins).put("keep", isKept).put("force", isForced).put("move", moves);
    }

    private Operation lastOf(final Operations client, final DrainedNode node)
    {
        return client.find("kind=drain target=" + node.id(), 1).stream().findFirst().orElseThrow(() ->
            new CodedException(ErrorCode.DRAIN_STATE, node + " was never drained"));
    }

    private void print(final Cluster client, final Operation operation, final DrainedNode node)
    {
        OperationText.games(operation).ifPresent(options.text()::println);
        out().println(options.isJson() ? operation.row().toPrettyString() : DrainText.result(operation, node));
        if (!options.isJson() && node.kind() == ProcessKind.GAME &&
            (operation.isActive() || operation.state().equals("failed")))
        {
            out().println(DrainText.left(client.rows("instances", "node=" + node.id(), null, DrainText.NAMED_MAX + 1)));
        }
    }

    private PrintWriter out()
    {
        return spec.commandLine().getOut();
    }
}

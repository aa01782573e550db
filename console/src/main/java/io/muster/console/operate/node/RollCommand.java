package io.muster.console.operate.node;

import io.muster.console.command.DurationConverter;
import io.muster.console.command.MusterCommand;
import io.muster.console.operate.OperationIdConverter;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.host.HostRequest;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.operate.GameForecast;
import io.muster.operations.operate.Operation;
import io.muster.operations.operate.OperationClient;
import io.muster.operations.operate.OperationRequest;
import io.muster.operations.operate.node.HostedNodes;
import io.muster.operations.operate.node.NodeOperation;
import io.muster.operations.operate.node.Roll;
import io.muster.operations.operate.node.RollPlan;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** Restarts nodes one after the other. */
@Command(
    name = "roll",
    header = "Restart nodes one after the other, for example with a new build.",
    description = {
        "The order is: ${bundle:kinds.rollOrder}. The leader is the last of the masters. Before each step all masters" +
            " must be ready. The roll stops at the first node that fails; the others run as before."
    },
    exitCodeList = {
        "0:all nodes were restarted and are ready",
        "2:there is no such node, or no terminal to ask for a confirmation",
        "4:refused, nothing was changed",
        "6:the roll stopped; the message names the node and the next command"
    },
    footer = {
        "  ./muster roll --all",
        "  ln -s /opt/muster-0.4.0 data/builds/0.4.0 && ./muster roll --all --build 0.4.0",
        "  ./muster roll --resume op-418",
        "  ./muster roll --abort op-418"
    })
public final class RollCommand implements MusterCommand
{
    private static final long CANCEL_MS = 150_000;
    private static final String GAMES = "Instances that can neither move nor be saved end after the time of --grace.";

    @Spec
    private CommandSpec spec;

    @Mixin
    private NodeOptions options;

    @Mixin
    private GraceOption grace;

    @Parameters(paramLabel = "NODE", arity = "0..*", description = "nodes, such as game-1, or kinds, such as game")
    private List<String> names = List.of();

    @Option(names = "--all", description = "all nodes")
    private boolean isAll;

    @Option(names = "--build", paramLabel = "NAME",
        description = "start another build: a directory or link in data/builds; default: the original one")
    private String build;

    @Option(names = "--settle", paramLabel = "TIME", converter = DurationConverter.class,
        description = "how long each node must be ready before the next one restarts (default: 5s)")
    private Long settleNs;

    @Option(names = "--timeout", paramLabel = "TIME", defaultValue = "2m", converter = DurationConverter.class,
        description = "how long to wait for each node (default: ${DEFAULT-VALUE})")
    private long timeoutNs;

    @Option(names = "--resume", paramLabel = "OP", converter = OperationIdConverter.class,
        description = "continue a roll that has stopped")
    private Long resumedId;

    @Option(names = "--abort", paramLabel = "OP", converter = OperationIdConverter.class,
        description = "end a roll, and restart its nodes with the earlier build")
    private Long abortedId;

    @Option(names = "--dry-run",
        description = "only check the build, and print the order of the nodes and the games that cannot move")
    private boolean isDryRun;

    private PrintWriter out;
    private HostedNodes control;

    @Override
    public Integer call()
    {
        out = options.text();
        if (List.of(isAll, !names.isEmpty(), resumedId != null, abortedId != null).stream()
            .filter((isGiven) -> isGiven).count() != 1)
        {
            throw new ParameterException(
                spec.commandLine(), "name nodes, or use one of --all, --resume OP and --abort OP");
        }
        if ((build != null || isDryRun) && (resumedId != null || abortedId != null))
        {
            throw new ParameterException(spec.commandLine(), "--build and --dry-run are for a new roll");
        }
        if (options.isRemote())
        {
            return request();
        }
        control = options.control();
        if (resumedId != null)
        {
            resume();
        }
        else if (abortedId != null)
        {
            abort();
        }
        else
        {
            begin(RollPlan.of(control, isAll ? "all" : String.join(",", names), build, settleOf(NodeOperation.SETTLE),
                grace.grace()));
        }
        return options.finish();
    }

    private int request()
    {
        options.cluster.refuseWithServer("--resume", "--abort", "--dry-run");
        final String nodes = isAll ? "all" : String.join(",", names);
        return options.request(grace.addTo(options.change("roll", nodes, build), false)
            .put("settleMs", settleOf(NodeOperation.SETTLE).toMillis())
            .put("timeoutMs", Duration.ofNanos(timeoutNs).toMillis()),
            "Restart " + nodes + "? " + GAMES);
    }

    private Duration settleOf(final Duration standard)
    {
        return settleNs == null ? standard : Duration.ofNanos(settleNs);
    }

    private Duration graceOf(final RollPlan earlier)
    {
        return spec.commandLine().getParseResult().hasMatchedOption("--grace") ? grace.grace() : earlier.grace();
    }

    private void begin(final RollPlan plan)
    {
        final List<LocalNode> nodes = plan.nodes(control);
        out.println("Order: " + nodes.stream().map((node) -> control.nodesOfProcess(node).stream()
            .map(LocalNode::name).collect(Collectors.joining(" with "))).collect(Collectors.joining(", ")) +
            ". The leader hands over before its restart.");
        forecast(plan);
        if (isDryRun || !options.confirm("Restart these nodes? " + GAMES))
        {
            out.println("Nothing was changed.");
            return;
        }
        report(options.run(control, roll(plan)));
    }

    private void forecast(final RollPlan plan)
    {
        final String left = plan.nodes(control).stream()
            .filter((node) -> node.spec().kind() == ProcessKind.GAME)
            .filter((node) -> resumedId == null || !plan.isDone(control, node))
            .map(LocalNode::name).collect(Collectors.joining(","));
        options.forecast(() -> GameForecast.of(
            control.cluster(), options.change("roll", left, null).put("graceMs", plan.grace().toMillis())));
    }

    private OperationClient client()
    {
        return new OperationClient(control.cluster());
    }

    private NodeOperation roll(final RollPlan plan)
    {
        return NodeOperation.roll(control, plan, Duration.ofNanos(timeoutNs), (line) ->
        {
            out.println(line);
            out.flush();
        });
    }

    private void report(final Operation ended)
    {
        if (!ended.isDone())
        {
            throw new CodedException(
                ErrorCode.ENDED_OTHERWISE, ended + " was cancelled: " + ended.text("phase") + Roll.next(ended));
        }
        options.onEnded(ended);
        out.println(ended.text("phase") + " (" + ended + ").");
    }

    /** Continues a paused operation. One that has ended is continued by a new one with the same plan. */
    private void resume()
    {
        final Operation earlier = find(resumedId);
        final RollPlan parsed = RollPlan.parse(earlier.text("parameters"));
        final RollPlan plan = parsed.withTimes(settleOf(parsed.settle()), graceOf(parsed));
        if (earlier.isActive())
        {
            final OperationClient client = options.operations(control);
            forecast(plan);
            report(options.countingGames(client, earlier, () -> client.resume(resumedId, roll(plan).steps())));
        }
        else
        {
            begin(plan);
        }
    }

    private Operation find(final long id)
    {
        final Operation operation = client().find(id);
        if (!operation.kind().equals("roll"))
        {
            throw new ParameterException(spec.commandLine(), operation + " is no roll");
        }
        return operation;
    }

    private void abort()
    {
        final Operation aborted = find(abortedId);
        final RollPlan plan = RollPlan.parse(aborted.text("parameters"));
        if (aborted.isActive())
        {
            client().cancel(abortedId, OperationRequest.operator());
            Await.within(CANCEL_MS, () -> !client().find(abortedId).isActive());
        }
        final String changed = plan.nodes(control).stream()
            .filter((node) -> plan.build() != null && plan.build().equals(control.build(node)))
            .map(LocalNode::name).collect(Collectors.joining(","));
        if (changed.isEmpty())
        {
            out.println(aborted + " has ended. No node runs another build than before.");
            return;
        }
        begin(new RollPlan(changed, plan.previous() == null ? HostRequest.DEFAULT_BUILD : plan.previous(), plan.build(),
            settleOf(plan.settle()), graceOf(plan), System.currentTimeMillis()));
    }
}

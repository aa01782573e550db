package io.muster.console.operate.node;

import io.muster.codecs.OperationKind;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.operate.DrainOptions;
import io.muster.operations.operate.GameForecast;
import io.muster.operations.operate.Operation;
import io.muster.operations.operate.OperationProgress;
import io.muster.operations.operate.OperationRequest;
import io.muster.operations.operate.OperationTarget;
import io.muster.operations.operate.node.HostedNodes;
import io.muster.operations.operate.node.NodeOperation;
import io.muster.operations.operate.node.NodeSteps;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Starts, stops or restarts one node at an operator's request. */
public final class NodeChange
{

    /** The data are copied at the speed of the network. */
    private static final Duration COPY_TIMEOUT = Duration.ofHours(1);
    private static final Pattern STATUS_VALUE = Pattern.compile("\\{(\\w+)}");

    private final HostedNodes control;
    private final NodeOptions options;
    private final PrintWriter out;
    private final LocalNode node;

    /** @throws CodedException NODE_UNKNOWN, NOT_UP or HOST_REFUSED. */
    public NodeChange(final NodeOptions options, final String name)
    {
        this.options = options;
        out = options.text();
        control = options.control();
        node = control.node(name);
    }

    /** Starts the node. This works without a leader, since it may be the master that a quorum lacks. */
    void start(final String build)
    {
        final NodeOperation start = NodeOperation.start(control, node, build);
        if (control.startedMs(node) != 0)
        {
            out.println(node + " runs already.");
            return;
        }
        if (control.cluster().leader().isEmpty())
        {
            options.cluster.notice().whileRunning(() -> "wait until " + node + " is ready",
                () -> new NodeSteps(control, OperationProgress.NONE, NodeOperation.TIMEOUT).restart(node, build));
            recordLateStart();
        }
        else
        {
            run(start);
        }
        out.println(node + " is ready.");
    }

    /** A master leads when a node is ready. The entry has no target, so that no lock can refuse what has happened. */
    private void recordLateStart()
    {
        try
        {
            options.onEnded(options.operations(control).run(OperationRequest
                .of(OperationKind.START, OperationTarget.CLUSTER, options.reason()).withParameters("target=" + node),
                (operation, progress) -> node + " was started while no master led"));
        }
        catch (final CodedException ex)
        {
            out.println("The audit may lack this start: " + ex.getMessage() + ".");
        }
    }

    /** Stops the node after a drain, even if it is the last one of its kind. */
    public void stop(final DrainOptions drain)
    {
        stop(OperationKind.STOP, drain, null);
    }

    /**
     * Stops the node, and starts it again if the kind is RESTART.
     *
     * @param drain of a node other than a master; null to stop it at once, even if no other one is ready.
     */
    void stop(final OperationKind kind, final DrainOptions drain, final String build)
    {
        final boolean isRestart = kind == OperationKind.RESTART;
        final NodeOperation stop = NodeOperation.stop(kind, control, node, drain, build);
        options.forecast(() ->
            GameForecast.of(control.cluster(), options.change(
                isRestart ? "restart" : "stop", control.nodesOfProcess(node).get(0).name(), null)
                .put("graceMs", drain == null ? 0 : drain.deadline().toMillis())));
        if (!options.confirm((isRestart ? "Restart " : "Stop ") + node + "? " + consequence()))
        {
            out.println("Nothing was changed.");
            return;
        }
        final String result = run(stop).text("phase");
        out.println(isRestart ? node + " is ready." : result + ". Next: ./muster start " + node);
    }

    LocalNode node()
    {
        return node;
    }

    /** Starts a master with an empty directory. @param setAside renames its directory while it is stopped. */
    void replaceMaster(final Consumer<LocalNode> setAside)
    {
        NodeOperation.requireSafe(control, node);
        run(NodeOperation.of(OperationKind.REPLACE, control, node, (operation, progress) ->
        {
            NodeOperation.requireSafe(control, node);
            final NodeSteps steps = new NodeSteps(control, progress, COPY_TIMEOUT);
            steps.release(node, operation, null);
            control.stop(node);
            setAside.accept(node);
            steps.restart(node, null);
            return node + " has a copy of the data";
        }));
        out.println(node + " has copied the data of the others and is ready.");
    }

    private String consequence()
    {
        final List<LocalNode> nodes = control.nodesOfProcess(node);
        return nodes.stream().map((each) -> (nodes.size() == 1 ? "" : each + " is in this process. ") + effectOn(each))
            .collect(Collectors.joining(" "));
    }

    private String effectOn(final LocalNode stopping)
    {
        final ProcessKind kind = stopping.spec().kind();
        if (kind == ProcessKind.MASTER)
        {
            return "Until it is back, the loss of another master stops logins and joins.";
        }
        final Optional<NodeStatus> status = control.cluster().status(stopping);
        return STATUS_VALUE.matcher(kind.drainTexts().stopEffect())
            .replaceAll((name) -> status.map((values) -> values.number(name.group(1))).orElse(0L).toString());
    }

    private Operation run(final NodeOperation change)
    {
        final Operation ended = options.run(control, change);
        options.onEnded(ended);
        if (!ended.isDone())
        {
            throw new CodedException(ErrorCode.ENDED_OTHERWISE, ended + " was cancelled");
        }
        return ended;
    }
}

package io.muster.operations.operate.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.codecs.OperationKind;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.host.HostClient;
import io.muster.operations.host.HostRequest;
import io.muster.operations.local.FrontProcess;
import io.muster.operations.local.HostsFile;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.operate.OperationRequest;
import io.muster.operations.operate.OperationTarget;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** The nodes that host agents start and stop. */
public final class HostedNodes implements NodeControl
{
    /** The agent kills a process that does not stop within 35 seconds. */
    private static final long STOP_MS = 45_000;

    private final LocalCluster cluster;
    private final Map<String, HostClient> agents = new HashMap<>();
    private final Map<String, Boolean> ofFront = new ConcurrentHashMap<>();
    private final String by;
    private final String reason;

    /**
     * @param by     the operator, whom the agents record.
     * @param reason of the operator; may be empty.
     * @throws CodedException if a token cannot be read, or HOST_REFUSED if there are no agents.
     */
    public HostedNodes(final HostsFile hosts, final String by, final String reason)
    {
        if (!hosts.hasAgents())
        {
            throw ErrorCode.HOST_REFUSED.exception(
                "the hosts file has no host agents; start and stop processes with systemctl or docker");
        }
        cluster = hosts.cluster();
        this.by = by;
        this.reason = reason;
        hosts.nodes().forEach((node) ->
            agents.put(node.name(), new HostClient(node.agent(), Path.of(hosts.hostTokenFile()))));
    }

    /** Returns a node by its name. @throws CodedException NODE_UNKNOWN. */
    public LocalNode node(final String name)
    {
        return cluster.nodes().stream().filter((it) -> it.name().equals(name) ||
            name.contains("-") && isFrontNamed(it, name)).findFirst().orElseThrow(() ->
                new CodedException(ErrorCode.NODE_UNKNOWN, "there is no " + name + "; there are " +
                    cluster.nodes().stream().map(LocalNode::name).collect(Collectors.joining(", "))));
    }

    /** Returns a request with the operator and the reason. */
    OperationRequest request(final OperationKind kind, final OperationTarget target)
    {
        return OperationRequest.of(kind, target, reason).withBy(by);
    }

    /** Kills the process of a node, and waits until its host agent has started another one. */
    public void kill(final LocalNode node)
    {
        final long before = process(node).path("pid").asLong();
        send("kill", node, null);
        await(node, () -> process(node).path("pid").asLong() != before);
    }

    private JsonNode process(final LocalNode node)
    {
        return agents.get(node.name()).process(processName(node));
    }

    private String processName(final LocalNode node)
    {
        return isOfFront(node) ? FrontProcess.nameOf(node.spec().number()) : node.name();
    }

    /** The agent of a front process has no process with the name of either node. */
    @Override
    public boolean isOfFront(final LocalNode node)
    {
        final HostClient agent = agents.get(node.name());
        return FrontProcess.runs(node.spec().kind()) && ofFront.computeIfAbsent(node.name(), (name) ->
            agent.find(FrontProcess.nameOf(node.spec().number())).isPresent() && agent.find(name).isEmpty());
    }

    /** The agent reports an age, so the clocks of the two machines may differ. */
    @Override
    public long startedMs(final LocalNode node)
    {
        final long nowMs = System.currentTimeMillis();
        final JsonNode process = process(node);
        return process.path("state").asText().equals("running") ? nowMs - process.path("ageMs").asLong() : 0;
    }

    @Override
    public LocalCluster cluster()
    {
        return cluster;
    }

    @Override
    public void stop(final LocalNode node)
    {
        send("stop", node, null);
        await(node, () -> state(node).equals("stopped"));
    }

    @Override
    public void restart(final LocalNode node, final String build)
    {
        final long before = process(node).path("pid").asLong();
        send("restart", node, build);
        await(node, () -> process(node).path("pid").asLong() != before || state(node).equals("failed"));
    }

    private void send(final String action, final LocalNode node, final String build)
    {
        agents.get(node.name()).send(new HostRequest(action, processName(node), build, by, reason));
    }

    private static void await(final LocalNode node, final BooleanSupplier condition)
    {
        if (!Await.within(STOP_MS, condition))
        {
            throw new CodedException(ErrorCode.RESULT_UNKNOWN, node + " does not stop");
        }
    }

    private String state(final LocalNode node)
    {
        return process(node).path("state").asText();
    }

    @Override
    public void requireBuild(final LocalNode node, final String build)
    {
        agents.get(node.name()).requireBuild(build);
    }

    @Override
    public String build(final LocalNode node)
    {
        return process(node).path("build").asText();
    }

    @Override
    public String failure(final LocalNode node)
    {
        final JsonNode process = process(node);
        return process.path("state").asText().equals("failed") ?
            process.path("lastError").asText("its process has ended") : null;
    }
}

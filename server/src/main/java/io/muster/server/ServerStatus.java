package io.muster.server;

import io.muster.node.key.PageKey;
import io.muster.node.machine.Endpoint;
import io.muster.node.metrics.MetricsText;
import io.muster.node.status.AccessToken;
import io.muster.node.status.HttpCaller;
import io.muster.node.status.HttpCaller.HttpReply;
import io.muster.node.status.PageCaller;
import io.muster.node.status.Probes;
import io.muster.operations.local.NodeSpec;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.local.ServerPlan;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** The probes and the metrics of a server, from the status pages of its nodes. Any thread may use this class. */
final class ServerStatus implements Probes
{
    private static final HttpCaller HTTP = HttpCaller.of(2_000);

    private final List<NodeSpec> nodes;
    private final Path tokenFile;
    private final BooleanSupplier hasStarted;

    ServerStatus(final ServerPlan plan, final BooleanSupplier hasStarted)
    {
        nodes = Stream.of(ProcessKind.values()).map(plan::node).toList();
        tokenFile = plan.statusTokenFile();
        this.hasStarted = hasStarted;
    }

    @Override
    public String startProblem()
    {
        return hasStarted.getAsBoolean() ? null : "the nodes are starting";
    }

    /** A node has no page while it starts, and a restart would not help it. */
    @Override
    public String threadProblem()
    {
        return hasStarted.getAsBoolean() ? problemOf("/livez") : null;
    }

    @Override
    public String readinessProblem()
    {
        return Optional.ofNullable(problemOf("/readyz")).orElseGet(this::startProblem);
    }

    @Override
    public String stopProblem()
    {
        return problemOf("/stopsafe");
    }

    /** A probe has no secret and stays on this machine, so it needs no handshake. */
    private String problemOf(final String probe)
    {
        for (final NodeSpec node : nodes)
        {
            final Optional<HttpReply> reply = get(node, probe, PageKey.NONE, Map.of());
            if (reply.filter(HttpReply::isOk).isEmpty())
            {
                return node.name() + reply.map((it) -> " is " + it.text().strip()).orElse(" does not reply");
            }
        }
        return null;
    }

    /** Adds the metrics of all nodes, with the labels that the alerts expect. Those of the process are the master's. */
    void writeTo(final MetricsText text)
    {
        final Map<String, String> token =
            Map.of("Authorization", AccessToken.read("node.statusTokenFile", tokenFile).header());
        nodes.forEach((node) -> get(node, "/metrics", PageKey.beside(tokenFile), token).filter(HttpReply::isOk)
            .ifPresent((reply) -> include(text, reply.text(), node.kind().word(), node.name())));
    }

    static void include(final MetricsText text, final String metrics, final String kind, final String node)
    {
        text.include(metrics, (name) -> kind.equals(ProcessKind.MASTER.word()) || !name.matches("(process|jvm)_.*"),
            "kind", kind, "node", node);
    }

    private static Optional<HttpReply> get(
        final NodeSpec node, final String path, final PageKey key, final Map<String, String> headers)
    {
        try
        {
            return Optional.of(new PageCaller(HTTP, key)
                .send("http://" + Endpoint.resolved(node.host(), node.statusPort()) + path, headers, null));
        }
        catch (final IOException noReply)
        {
            return Optional.empty();
        }
    }
}

package io.muster.console.local;

import io.muster.codecs.RefusalCode;
import io.muster.node.Await;
import io.muster.node.Node;
import io.muster.node.NodeProgram;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.link.ClusterRules;
import io.muster.node.settings.Settings;
import org.agrona.CloseHelper;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** One node of each kind in this JVM, with small tables and buffers. It is for one developer, and has no failover. */
public final class EmbeddedCluster implements AutoCloseable
{
    private static final long READY_MS = 120_000;
    private static final String STRICT = "master.strict";
    private static final Map<ProcessKind, Map<String, String>> SMALL = Map.of(
        ProcessKind.MASTER, Map.of("master.usersMax", "2000", "master.instancesMax", "1000", "master.nodesMax", "16",
        "master.standbysMax", "16", "master.logTerm", "1m", "master.witness", "false"),
        ProcessKind.GAME, Map.of("game.instancesMax", "1000", "game.workers", "1", "game.packetRing", "512k",
        "game.eventRing", "256k"),
        ProcessKind.SESSION, Map.of("session.connectionsMax", "1000", "session.addressConnectionsMax", "1000"));

    private final ClusterPlan plan;
    private final StatusClient statusClient;
    private final boolean isStrict;
    private final Map<ProcessKind, CompletableFuture<Node>> nodes = new ConcurrentHashMap<>();
    private final AtomicReference<Throwable> failure = new AtomicReference<>();

    /**
     * Writes the configuration, and starts no node yet.
     *
     * @param queues   the directory of the match node's queues.
     * @param settings as for {@code up --set}.
     */
    public EmbeddedCluster(final Path data, final PortBlock ports, final Path jar, final Path queues,
        final Settings settings)
    {
        plan = new ClusterPlan(data, data, ports).withAllKinds().games(jar.toAbsolutePath().toString())
            .withSmallLimits()
            .with(ProcessKind.MATCH, "match.queueDir", NodeConfigWriter.quoted(queues.toAbsolutePath().toString()));
        plan.only(Stream.of(ProcessKind.values()).map((kind) -> spec(kind).name()).toList());
        SMALL.forEach((kind, values) -> values.forEach((name, value) -> plan.with(kind, name, value)));
        // Every new project has this setting. GivenSettings would start a JVM of each kind to check it.
        final Map<String, String> others = new HashMap<>(settings.given());
        isStrict = others.remove(STRICT) != null && settings.flag(STRICT, false, "");
        if (!Files.exists(spec(ProcessKind.MASTER).config()))
        {
            plan.with(ProcessKind.MASTER, STRICT, String.valueOf(isStrict));
        }
        new GivenSettings(plan, others).addToPlan();
        statusClient = new StatusClient(plan.statusTokenFile());
        new NodeConfigWriter(plan).write();
    }

    /** True if the constructor has the nodes check some settings. A game node reads its jar for that check. */
    public static boolean needsJar(final Settings settings)
    {
        return !settings.given().keySet().stream().allMatch(STRICT::equals);
    }

    public NodeSpec spec(final ProcessKind kind)
    {
        return plan.nodes(kind).get(0);
    }

    /** Begins the start of a node on another thread. If the node runs, it is stopped first. */
    public synchronized void start(final ProcessKind kind)
    {
        stop(kind);
        nodes.put(kind, CompletableFuture.supplyAsync(() -> run(kind), (task) -> new Thread(task, "start").start()));
    }

    private Node run(final ProcessKind kind)
    {
        Node node = null;
        try
        {
            final Settings settings = Settings.of(spec(kind).config(), Map.of());
            node = (Node)Class.forName(NodeProgram.of(kind.word()).mainClass()).getConstructor(Settings.class)
                .newInstance(settings);
            settings.rejectUnknown();
            settings.validate();
            node.start((thrown) -> failure.compareAndSet(null, thrown));
        }
        catch (final ReflectiveOperationException | RuntimeException | Error ex)
        {
            failure.compareAndSet(null, ex instanceof ReflectiveOperationException && ex.getCause() != null ?
                ex.getCause() : ex);
        }
        return node;
    }

    /** @throws CodedException if a node fails, or NODE_START_TIMEOUT. */
    public void awaitHealthy()
    {
        for (final ProcessKind kind : nodes.keySet())
        {
            if (!Await.within(READY_MS, () -> isHealthy(kind)))
            {
                throw ErrorCode.NODE_START_TIMEOUT.exception(spec(kind).name() + " has not become healthy");
            }
        }
    }

    /**
     * Puts the given value of {@code master.strict} into the log, which may have another value from an earlier run.
     * The log of an earlier release is first raised to the level that has the setting.
     *
     * @throws CodedException if the master does not confirm the change.
     */
    public void applyStrict()
    {
        if (isStrict && statusClient.read(spec(ProcessKind.MASTER))
            .filter((master) -> master.number(NodeStatus.FEATURE_LEVEL) < ClusterRules.FAIR_PLAY).isPresent())
        {
            change("/settings/feature-level?level=" + ClusterRules.FAIR_PLAY);
        }
        change("/settings/change?" + STRICT + "=" + isStrict);
    }

    private void change(final String path)
    {
        final String reply = statusClient.command(spec(ProcessKind.MASTER), path, new byte[0]).orElse("no reply");
        if (!reply.equals(RefusalCode.NONE.name()))
        {
            throw ErrorCode.CHANGE_REFUSED.exception("the master has not applied " + path + ": " + reply);
        }
    }

    private boolean isHealthy(final ProcessKind kind)
    {
        requireRunning();
        return nodes.get(kind).isDone() && statusClient.probe(spec(kind), "/readyz");
    }

    /** @throws CodedException with the first failure of a node. */
    public void requireRunning()
    {
        if (failure.get() != null)
        {
            throw CodedException.of(failure.get());
        }
    }

    private void stop(final ProcessKind kind)
    {
        final CompletableFuture<Node> node = nodes.get(kind);
        if (node != null)
        {
            CloseHelper.close(node.join());
            nodes.remove(kind);
        }
    }

    /** A game node stops first and the master last, so that the last writes of the games reach the store. */
    @Override
    public synchronized void close()
    {
        List.of(ProcessKind.GAME, ProcessKind.MATCH, ProcessKind.SESSION, ProcessKind.WORLD, ProcessKind.MASTER)
            .forEach(this::stop);
    }
}

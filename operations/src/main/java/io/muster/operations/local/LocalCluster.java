package io.muster.operations.local;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.node.Await;
import io.muster.node.ProgressDeadline;
import io.muster.node.disk.FileTrees;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.key.PageKey;
import io.muster.node.machine.Endpoint;
import io.muster.node.settings.MasterMembers;
import io.muster.node.version.VersionTransfer;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cluster of processes on this machine.
 * <pre>
 *     cluster.start();
 *     final LocalNode old = cluster.awaitLeader();
 *     cluster.kill(old);
 *     cluster.awaitLeaderOtherThan(old);
 *     cluster.restart(old);
 *     cluster.awaitHealthy(old);
 * </pre>
 * Closing it stops all processes. A shutdown hook kills those that remain. Nodes that end with their parent stop even
 * when this process is killed.
 */
public final class LocalCluster implements AutoCloseable
{
    private static final long READY_NS = TimeUnit.SECONDS.toNanos(120);
    private static final long LEADER_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long POLL_INTERVAL_MS = 50;

    private final ClusterPlan plan;
    private final boolean endsWithParent;
    private final List<LocalNode> nodes;
    private final StatusClient statusClient;
    private final Thread hook = new Thread(this::cleanUp, "kill-nodes");
    private AtomicLong readPosition = new AtomicLong();
    private boolean retainsFiles;

    /**
     * Creates a cluster without starting it.
     *
     * @param endsWithParent true if the nodes are to stop when this process ends for any reason.
     */
    public LocalCluster(final ClusterPlan plan, final boolean endsWithParent)
    {
        this(plan, endsWithParent, LocalNode.allOf(plan));
    }

    LocalCluster(final ClusterPlan plan, final boolean endsWithParent, final List<LocalNode> nodes)
    {
        this(plan, endsWithParent, nodes, new StatusClient(plan.statusTokenFile()));
    }

    private LocalCluster(
        final ClusterPlan plan, final boolean endsWithParent, final List<LocalNode> nodes, final StatusClient client)
    {
        this.plan = plan;
        this.endsWithParent = endsWithParent;
        this.nodes = nodes;
        statusClient = client;
    }

    /**
     * Returns the masters of a cluster whose processes this one does not manage, here or on other machines. Only the
     * methods that read status pages or send commands to them are available.
     */
    public static LocalCluster ofMasters(final MasterMembers masters, final Path statusTokenFile)
    {
        return ofMasters(masters, statusTokenFile, PageKey.beside(statusTokenFile));
    }

    /** Returns the same with a key that need not be beside the token. */
    public static LocalCluster ofMasters(final MasterMembers masters, final Path statusTokenFile, final PageKey key)
    {
        final List<NodeSpec> specs = masters.all().stream().map((member) -> new NodeSpec(ProcessKind.MASTER,
            member.memberId(), member.memberId(), member.host(), member.basePort(), null, null, null)).toList();
        return elsewhere(specs, new StatusClient(statusTokenFile, key));
    }

    /** Returns one match node elsewhere, whose status page has the secrets of this cluster. */
    public LocalCluster matchNodeAt(final String host, final int statusPort)
    {
        return elsewhere(List.of(NodeSpec.elsewhere(ProcessKind.MATCH, 0, 0, host, statusPort)), statusClient);
    }

    /** Returns the same with nodes of any kind. */
    static LocalCluster elsewhere(final List<NodeSpec> specs, final StatusClient client)
    {
        return new LocalCluster(null, false, specs.stream().map(LocalNode::elsewhere).toList(), client);
    }

    /**
     * Starts all nodes, and waits until a master leads and each node is healthy. After a
     * failure all nodes are killed.
     *
     * @throws CodedException FILE_UNWRITABLE, NODE_FAILED, NODE_START_TIMEOUT or LEADER_MISSING.
     */
    public void start()
    {
        start(() ->
        {
        });
    }

    /** @param onStarted called when the processes have started, before they are ready; and after a restart. */
    void start(final Runnable onStarted)
    {
        new NodeConfigWriter(plan).write();
        Runtime.getRuntime().addShutdownHook(hook);
        try
        {
            processes().forEach((node) -> node.start(endsWithParent));
            onStarted.run();
            final ProgressDeadline deadline = deadline(READY_NS);
            awaitAll(deadline, LocalNode::isReady, onStarted);
            awaitAll(deadline, this::isHealthy, onStarted);
            awaitLeader();
        }
        catch (final RuntimeException | Error ex)
        {
            // The logs contain the cause.
            keepFiles();
            killAll();
            removeHook();
            throw ex;
        }
        if (!endsWithParent)
        {
            removeHook();
        }
    }

    /** Returns a time limit that is extended while the nodes compute or log. */
    private ProgressDeadline deadline(final long limitNs)
    {
        return new ProgressDeadline(
            limitNs,
            () -> nodes.stream().map(LocalNode::process).flatMap(Optional::stream),
            () -> nodes.stream().mapToLong((node) -> node.spec().log().toFile().length()).sum());
    }

    /** Waits for all nodes together, so that a failure is detected while others are still starting. */
    private void awaitAll(
        final ProgressDeadline deadline, final Predicate<LocalNode> condition, final Runnable onStarted)
    {
        List<LocalNode> waiting = nodes;
        while (true)
        {
            waiting = waiting.stream().filter(condition.negate()).toList();
            if (waiting.isEmpty())
            {
                return;
            }
            for (final LocalNode node : nodes)
            {
                if (node.restartOrFailIfEnded(endsWithParent))
                {
                    onStarted.run();
                }
            }
            if (deadline.hasPassed())
            {
                throw waiting.get(0).late();
            }
            Await.delay(POLL_INTERVAL_MS);
        }
    }

    /** Returns the file with the secret of the cluster. Other processes need it to connect to the nodes. */
    public Path clusterKeyFile()
    {
        return plan.clusterKeyFile();
    }

    public List<LocalNode> nodes()
    {
        return nodes;
    }

    /** Returns this cluster with further nodes on other machines. The nodes of a kind stay together. */
    public LocalCluster with(final List<NodeSpec> further)
    {
        return further.isEmpty() ? this : new LocalCluster(this,
            Stream.concat(nodes.stream(), further.stream().map(LocalNode::elsewhere))
                .sorted(Comparator.comparing((node) -> node.spec().kind())).toList());
    }

    private LocalCluster(final LocalCluster base, final List<LocalNode> nodes)
    {
        plan = base.plan;
        endsWithParent = base.endsWithParent;
        this.nodes = nodes;
        statusClient = base.statusClient;
        readPosition = base.readPosition;
    }

    /** Returns one node of each process. */
    public List<LocalNode> processes()
    {
        return nodes.stream().filter((node) -> !node.spec().isOfFront() || node.spec().kind() == ProcessKind.SESSION)
            .toList();
    }

    public List<LocalNode> nodes(final ProcessKind kind)
    {
        return nodes.stream().filter((node) -> node.spec().kind() == kind).toList();
    }

    /** Returns a node, such as {@code node(ProcessKind.GAME, 2)}. */
    public LocalNode node(final ProcessKind kind, final int number)
    {
        return nodes.stream()
            .filter((node) -> node.spec().kind() == kind && node.spec().number() == number)
            .findFirst()
            .orElseThrow(() -> new IllegalArgumentException("no " + kind.word() + "-" + number));
    }

    /** Returns the masters in the format of the setting {@code master.members}. */
    public String members()
    {
        return nodes(ProcessKind.MASTER).stream().map(LocalNode::spec)
            .map((master) -> master.number() + "=" + Endpoint.of(master.host(), master.firstPort()))
            .collect(Collectors.joining(","));
    }

    /** Returns the access to the files of versions on the masters. */
    public VersionTransfer versions()
    {
        return statusClient.versions(MasterMembers.parse(members()).all());
    }

    /** Returns the game types that the game nodes report. */
    public List<String> gameTypes()
    {
        return nodes(ProcessKind.GAME).stream()
            .flatMap((node) -> status(node).stream())
            .flatMap((status) -> Stream.of(status.text(NodeStatus.GAME_TYPES).split(",")))
            .filter((name) -> !name.isEmpty()).distinct().sorted().toList();
    }

    /** Returns the endpoints for players: host:port of each session node. */
    public List<String> playerEndpoints()
    {
        return nodes(ProcessKind.SESSION).stream().map((node) ->
            Endpoint.of(node.spec().host(), node.spec().tcpPort())).toList();
    }

    /** Returns the status page of a node, or empty if it does not reply. */
    public Optional<NodeStatus> status(final LocalNode node)
    {
        return node.isAlive() ? statusClient.read(node.spec()) : Optional.empty();
    }

    /** Returns another page of a node that consists of JSON, such as {@code /settings}, or empty without a reply. */
    public Optional<JsonNode> page(final LocalNode node, final String path)
    {
        return node.isAlive() ? statusClient.page(node.spec(), path) : Optional.empty();
    }

    /** Returns a page as text, such as {@code /metrics}; empty if the node does not reply. */
    public Optional<String> text(final LocalNode node, final String path)
    {
        return node.isAlive() ? statusClient.text(node.spec(), path) : Optional.empty();
    }

    /** Sends an encoded query to a master. Returns the encoded reply, or empty if there is none. */
    public Optional<byte[]> query(final LocalNode node, final byte[] query)
    {
        return node.isAlive() ? statusClient.query(node.spec(), query) : Optional.empty();
    }

    /**
     * Sends a command to a master. Returns the reply, or empty if it is not known whether the command was applied.
     *
     * @param path of the command on the status page, with its parameters.
     */
    public Optional<String> command(final LocalNode node, final String path, final byte... body)
    {
        return node.isAlive() ? statusClient.command(node.spec(), path, body) : Optional.empty();
    }

    /** True if the process runs and reports that it is healthy: a master follows the log, others are registered. */
    public boolean isHealthy(final LocalNode node)
    {
        return node.isAlive() && statusClient.isHealthy(node.spec());
    }

    /** @throws CodedException PAGE_KEY_DIFFERS if a node that runs would seem to be down, for lack of the key. */
    public void requireStatusAccess()
    {
        nodes().stream().filter((node) -> statusClient.needsKey(node.spec())).findFirst().ifPresent((node) ->
        {
            throw ErrorCode.PAGE_KEY_DIFFERS.exception(node + " runs, but shows its status only with the key");
        });
    }

    /** True if the process runs and the answer of its probe is yes. @param path such as {@code /readyz}. */
    public boolean probe(final LocalNode node, final String path)
    {
        return node.isAlive() && statusClient.probe(node.spec(), path);
    }

    /** Returns the master that reports to lead; if there are two, the one with the later term. */
    public Optional<LocalNode> leader()
    {
        return nodes(ProcessKind.MASTER).stream()
            .flatMap((node) -> status(node).stream())
            .filter(NodeStatus::isLeader)
            .max(Comparator.comparingLong(NodeStatus::term))
            .map((status) -> node(ProcessKind.MASTER, status.spec().number()));
    }

    /** @throws CodedException LEADER_MISSING after half a minute without progress. */
    public LocalNode awaitLeader()
    {
        return awaitLeaderOtherThan(null);
    }

    /** @throws CodedException LEADER_MISSING after half a minute without progress. */
    public LocalNode awaitLeaderOtherThan(final LocalNode old)
    {
        final ProgressDeadline deadline = deadline(LEADER_NS);
        while (!deadline.hasPassed())
        {
            final Optional<LocalNode> leader = leader();
            if (leader.isPresent() && leader.get() != old)
            {
                return leader.get();
            }
            Await.delay(POLL_INTERVAL_MS);
        }
        throw new CodedException(ErrorCode.LEADER_MISSING,
            "no master " + (old == null ? "" : "but " + old + " ") + "led within " +
            TimeUnit.NANOSECONDS.toSeconds(LEADER_NS) + " s; their logs are in " + plan.logs());
    }

    /** True if a node is a game node whose instances would all outlive its stop. */
    public boolean savesAllGames(final LocalNode node)
    {
        return status(node).filter((status) -> status.text("stop_saves_all").equals("true")).isPresent();
    }

    /** Returns the status of a node of which only that page is known. */
    public Optional<JsonNode> statusAt(final String statusHost, final int statusPort)
    {
        return page(LocalNode.elsewhere(NodeSpec.elsewhere(ProcessKind.GAME, 0, 0, statusHost, statusPort)), "/status");
    }

    /** Sends SIGKILL. The node ends at once, as after a power failure of its machine. */
    public void kill(final LocalNode node)
    {
        node.kill();
    }

    /** Sends SIGTERM, for a graceful shutdown. The node is killed after half a minute. */
    public void stop(final LocalNode node)
    {
        node.requestStop();
        node.awaitStopped();
    }

    /** Restarts a node that was killed or stopped from its disk, and does not wait until it is ready. */
    public void restart(final LocalNode node)
    {
        if (node.isAlive())
        {
            throw new IllegalStateException(node + " is running");
        }
        node.start(endsWithParent);
    }

    /**
     * Waits until a node is healthy: a master follows the log, others are registered.
     *
     * @throws CodedException NODE_FAILED, or NODE_START_TIMEOUT after two minutes without progress.
     */
    public void awaitHealthy(final LocalNode node)
    {
        final ProgressDeadline deadline = deadline(READY_NS);
        while (!isHealthy(node))
        {
            node.failIfEnded();
            if (deadline.hasPassed())
            {
                throw node.late();
            }
            Await.delay(POLL_INTERVAL_MS);
        }
    }

    /**
     * Stops the game nodes first, so that their games are saved with all players. Stops the world nodes after the nodes
     * that save through them, so that the spools drain. Stops the masters last, so that the others can deregister.
     */
    public void stopAll()
    {
        final List<ProcessKind> last = List.of(ProcessKind.WORLD, ProcessKind.MASTER);
        stopTogether(nodes(ProcessKind.GAME));
        stopTogether(nodes.stream().filter((node) -> !last.contains(node.spec().kind())).toList());
        last.forEach((kind) -> stopTogether(nodes(kind)));
        nodes.forEach((node) -> FileTrees.delete(node.spec().aeron()));
    }

    private static void stopTogether(final List<LocalNode> group)
    {
        group.forEach(LocalNode::requestStop);
        group.forEach(LocalNode::awaitStopped);
    }

    /** Sends SIGKILL to all running processes. */
    void killAll()
    {
        nodes.forEach((node) -> node.process().ifPresent(ProcessHandle::destroyForcibly));
        nodes.forEach(LocalNode::awaitStopped);
        nodes.forEach((node) -> FileTrees.delete(node.spec().aeron()));
    }

    /** Cleans up when this process ends without {@link #close}. */
    private void cleanUp()
    {
        killAll();
        deleteFolder();
    }

    /** Returns the log position of the last query's reply, which all readers of this process share. */
    public AtomicLong readPosition()
    {
        return readPosition;
    }

    /** Retains the directory of a temporary cluster. Returns the directory of the logs. */
    public Path keepFiles()
    {
        retainsFiles = true;
        return plan.logs();
    }

    private void deleteFolder()
    {
        if (!retainsFiles)
        {
            plan.folder().ifPresent(FileTrees::delete);
        }
    }

    private void removeHook()
    {
        try
        {
            Runtime.getRuntime().removeShutdownHook(hook);
        }
        catch (final IllegalStateException ex)
        {
            // The JVM is shutting down, so the hook runs or has run.
        }
    }

    @Override
    public void close()
    {
        stopAll();
        removeHook();
        deleteFolder();
        plan.ports().close();
    }
}

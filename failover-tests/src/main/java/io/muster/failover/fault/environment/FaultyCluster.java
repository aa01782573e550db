package io.muster.failover.fault.environment;

import io.muster.bots.phase.FaultPhase;
import io.muster.node.Await;
import io.muster.node.disk.FileTrees;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.local.ProcessKind;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A cluster of real processes into which faults are injected. Each fault is announced to the players. */
public final class FaultyCluster implements AutoCloseable
{
    private static final long STATE_MS = 2_000;
    private static final long LEADER_MS = 30_000;
    /** A master that is stuck in an election stops after a minute, and must then start again. */
    private static final long RECOVERY_MAX_MS = 120_000;
    private static final char STOPPED = 'T';

    private final LocalCluster cluster;
    /** Owns the temporary directory and the ports. */
    private final LocalCluster planned;
    /** Null unless the nodes run in servers. */
    private final FaultyServers server;
    private final ClusterPlan plan;
    private final FaultEnvironment environment;
    private final Runnable onFault;
    private final Consumer<FaultPhase> onPhase;
    private final List<String> violations = new CopyOnWriteArrayList<>();
    private final List<String> missedBounds = new CopyOnWriteArrayList<>();

    /**
     * @param servers  processes of {@code muster serve} that run all nodes; 0 for separate nodes.
     * @param onFault  called for each change that players may notice.
     * @param onPhase  starts another phase of the measurement of inputs.
     */
    public FaultyCluster(
        final ClusterPlan plan,
        final int servers,
        final FaultEnvironment environment,
        final Runnable onFault,
        final Consumer<FaultPhase> onPhase)
    {
        this.onPhase = onPhase;
        this.environment = environment;
        this.plan = plan;
        this.onFault = onFault;
        planned = new LocalCluster(plan, true);
        server = servers > 0 ? new FaultyServers(plan, servers) : null;
        cluster = servers > 0 ? server.cluster() : planned;
    }

    /** @throws CodedException as {@link LocalCluster#start}. */
    public void start()
    {
        if (server == null)
        {
            cluster.start();
        }
        else
        {
            Runtime.getRuntime().addShutdownHook(new Thread(this::cleanUpServers, "clean-up"));
            server.start();
            awaitAllHealthy();
        }
    }

    /** For a drill that a signal ends. After {@link #close} nothing is left to do. */
    private void cleanUpServers()
    {
        server.kill();
        planned.close();
    }

    /** Returns a check of what the processes log from now on. @param patterns of the lines that are expected. */
    public ErrorLogCheck checkLogs(final List<String> patterns)
    {
        return server == null ? ErrorLogCheck.of(cluster.nodes(), patterns) :
            ErrorLogCheck.ofServers(server.logs(), patterns);
    }

    /** Retains the files of the cluster. Returns the directory of the logs. */
    public Path keepFiles()
    {
        return planned.keepFiles();
    }

    /** The network between the nodes; only for faults that require namespaces. */
    public NetworkNamespaces network()
    {
        return environment.network();
    }

    /** The library between masters and their disks and clocks; only for faults that require a compiler. */
    public Interposer interposer()
    {
        return environment.interposer();
    }

    /**
     * Cuts the power of some nodes: their file systems stop at once, which loses all data that was not synced, then
     * the processes are killed. Afterwards the disks are mounted again; the processes are not restarted.
     *
     * @return number of written bytes that were lost.
     */
    public long cutPower(final LocalNode... nodes)
    {
        notifyPlayers();
        environment.disks().shutDown(Stream.of(nodes).map(this::directory).toList());
        kill(nodes);
        long lostBytes = 0;
        for (final LocalNode node : nodes)
        {
            lostBytes += environment.disks().powerOn(directory(node));
            // Shared memory does not survive a power cut.
            FileTrees.delete(node.spec().aeron());
        }
        return lostBytes;
    }

    /** Fills a master's disk. Returns the free bytes that are left. */
    public long fillDisk(final LocalNode node)
    {
        notifyPlayers();
        return environment.disks().fill(node, directory(node));
    }

    /** Frees the space on a master's disk. */
    public void freeDisk(final LocalNode node)
    {
        environment.disks().free(directory(node));
    }

    /** Deletes all files of a master that is not running. Returns their size in bytes. */
    public long wipe(final LocalNode node)
    {
        final Path folder = directory(node);
        try (Stream<Path> files = Files.walk(folder))
        {
            final List<Path> all = files.filter(Files::isRegularFile).toList();
            long bytes = 0;
            for (final Path file : all)
            {
                bytes += Files.size(file);
                Files.delete(file);
            }
            return bytes;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    public LocalCluster processes()
    {
        return cluster;
    }

    /** A server is represented by its master. */
    public List<LocalNode> oneNodeOfEachProcess()
    {
        return server == null ? cluster.processes() : masters();
    }

    public List<LocalNode> masters()
    {
        return cluster.nodes(ProcessKind.MASTER);
    }

    public List<LocalNode> sessions()
    {
        return cluster.nodes(ProcessKind.SESSION);
    }

    public LocalNode awaitLeader()
    {
        return cluster.awaitLeader();
    }

    public LocalNode awaitLeaderOtherThan(final LocalNode old)
    {
        return cluster.awaitLeaderOtherThan(old);
    }

    /**
     * Returns the leader among some masters, when others cannot reply or may still report to lead.
     *
     * @throws CodedException LEADER_MISSING after half a minute.
     */
    public LocalNode awaitLeaderAmong(final List<LocalNode> masters)
    {
        final boolean leads = Await.within(LEADER_MS, () -> masters.stream().anyMatch(this::isLeader));
        return masters.stream().filter((node) -> leads && isLeader(node)).findFirst().orElseThrow(() ->
            new CodedException(ErrorCode.LEADER_MISSING, "none of " + masters + " led within half a minute"));
    }

    private boolean isLeader(final LocalNode master)
    {
        return cluster.status(master).map(NodeStatus::isLeader).orElse(false);
    }

    /** Returns all masters but one. */
    public List<LocalNode> others(final LocalNode one)
    {
        return masters().stream().filter((node) -> node != one).toList();
    }

    /** Records a violation, and lets the run continue. */
    public void addViolation(final String sentence)
    {
        violations.add(sentence);
    }

    /** The violations that were recorded. */
    public List<String> violations()
    {
        return violations;
    }

    /** Records that something took too long, which other work on the machine can cause. */
    public void addMissedBound(final String sentence)
    {
        missedBounds.add(sentence);
    }

    public List<String> missedBounds()
    {
        return missedBounds;
    }

    /** Announces a change that players may notice. */
    public void notifyPlayers()
    {
        onFault.run();
    }

    /** Starts another phase of the measurement of inputs. An injection begins in the phase DURING. */
    public void startPhase(final FaultPhase phase)
    {
        onPhase.accept(phase);
    }

    /** Sends SIGKILL to all nodes, then waits for their end. */
    public void kill(final LocalNode... nodes)
    {
        notifyPlayers();
        Stream.of(nodes).forEach((node) -> node.process().ifPresent(ProcessHandle::destroyForcibly));
        Stream.of(nodes).forEach(cluster::kill);
    }

    /** Sends SIGTERM, so that the node closes in order. */
    public void stop(final LocalNode node)
    {
        notifyPlayers();
        cluster.stop(node);
    }

    /** Restarts nodes that were killed or stopped. */
    public void restart(final LocalNode... nodes)
    {
        Stream.of(nodes).forEach(this::start);
    }

    private void start(final LocalNode node)
    {
        if (server == null)
        {
            cluster.restart(node);
        }
        else
        {
            server.start();
        }
    }

    /** Restarts a node if it has exited because of a fault. */
    public void restartIfStopped(final LocalNode node)
    {
        if (!node.isAlive())
        {
            start(node);
        }
    }

    /**
     * Sends SIGSTOP, which suspends the process without notice to others.
     *
     * @return true once all its threads are stopped.
     */
    public boolean pause(final LocalNode node)
    {
        notifyPlayers();
        signal(node, "-STOP");
        return Await.within(STATE_MS, () -> state(node) == STOPPED);
    }

    /** Sends SIGCONT. */
    public void resume(final LocalNode node)
    {
        notifyPlayers();
        signal(node, "-CONT");
    }

    private static void signal(final LocalNode node, final String name)
    {
        SystemTool.run("kill", name, String.valueOf(node.process().orElseThrow().pid()));
    }

    /** Returns the kernel's letter for the state of the process. */
    private static char state(final LocalNode node)
    {
        try
        {
            final Path file = Path.of("/proc", String.valueOf(node.process().orElseThrow().pid()), "stat");
            final String stat = Files.readString(file);
            return stat.charAt(stat.lastIndexOf(')') + 2);
        }
        catch (final IOException ex)
        {
            return '-';
        }
    }

    /** Returns a counter of the node's status page, or 0 while there is no reply. */
    public long counter(final LocalNode node, final String name)
    {
        return cluster.status(node).map((status) -> status.number(name)).orElse(0L);
    }

    /** Returns how often the processes of a node have logged an error with this code. */
    public long errors(final LocalNode node, final ErrorCode code)
    {
        return ErrorLogCheck.read(node.spec().log(), 0).lines()
            .filter((line) -> line.startsWith("muster: " + code.code() + ' ')).count();
    }

    public boolean isHealthy(final LocalNode node)
    {
        return cluster.isHealthy(node);
    }

    /**
     * Waits until every node is healthy, and every master has caught up with the leader. A node that has exited is
     * restarted, as a supervisor would do.
     *
     * @throws CodedException NODE_FAILED, NODE_START_TIMEOUT or LEADER_MISSING.
     */
    public void awaitAllHealthy()
    {
        Await.within(RECOVERY_MAX_MS, () ->
        {
            cluster.nodes().forEach(this::restartIfStopped);
            return cluster.nodes().stream().allMatch(cluster::isHealthy);
        });
        cluster.nodes().forEach(cluster::awaitHealthy);
        final LocalNode leader = cluster.awaitLeader();
        final long position = counter(leader, NodeStatus.POSITION);
        for (final LocalNode master : masters())
        {
            if (!Await.within(RECOVERY_MAX_MS, () -> counter(master, NodeStatus.POSITION) >= position))
            {
                throw new IllegalStateException(master + " stays at position " +
                    counter(master, NodeStatus.POSITION) + ", behind " + position);
            }
        }
    }

    /** The directory of a master's log, snapshots and votes, of a game node's spool, or of a server. */
    public Path directory(final LocalNode node)
    {
        return server == null ? MasterDisks.directoryOf(plan, node.spec()) :
            server.data(node.spec().kind() == ProcessKind.MASTER ? node.spec().number() : node.spec().number() - 1);
    }

    @Override
    public void close()
    {
        // Disks are unmounted after the processes have ended, and before their folders are deleted.
        if (server != null)
        {
            server.stop();
        }
        planned.stopAll();
        environment.close();
        planned.close();
    }
}

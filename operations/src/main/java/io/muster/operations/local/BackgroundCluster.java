package io.muster.operations.local;

import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.OpenFileLimit;
import io.muster.node.machine.Preflight;
import io.muster.node.platform.Platform;
import io.muster.operations.host.ClusterFile;
import io.muster.operations.host.ClusterFile.ProcessEntry;
import io.muster.operations.host.HostAgent;
import io.muster.operations.host.HostSettings;
import io.muster.operations.host.ProcessFiles;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The cluster that {@code up} starts in the background. Later runs of the console find it by its {@link ClusterFile}.
 */
public final class BackgroundCluster
{
    private static final long NODE_OFF_HEAP_BYTES = 160L << 20;
    private static final long STOP_MS = 5_000;
    private static final long SERVER_STOP_MS = (ServerPlan.STOP_S + 5) * 1_000L;
    private static final List<String> HOST_JVM_FLAGS = JvmCommandLine.quickStart("-Xms8m", "-Xmx48m");

    private BackgroundCluster()
    {
    }

    /**
     * Starts a cluster that keeps running when this process exits.
     *
     * @param games    jars in the format of the setting {@code game.jars}; may be empty.
     * @param settings values by name, each for the kinds of node that have the setting.
     * @throws CodedException ALREADY_UP, FILE_UNWRITABLE, NODE_FAILED, NODE_START_TIMEOUT or LEADER_MISSING.
     * @throws CodedException PORT_IN_USE, MEMORY_SHORT, or the error of a setting; then nothing has started.
     */
    public static LocalCluster start(
        final Path data, final Path logs, final int firstPort, final String games, final Map<String, String> settings)
    {
        return start(data, logs, firstPort, games, settings, false);
    }

    /** As the other method. @param hasFronts as in {@link ClusterPlan#withFronts}. */
    public static LocalCluster start(
        final Path data,
        final Path logs,
        final int firstPort,
        final String games,
        final Map<String, String> settings,
        final boolean hasFronts)
    {
        refuseSecond(data);
        if (Files.exists(ServerPlan.lockFile(data)))
        {
            throw ErrorCode.SERVER_DATA_FOREIGN.exception(data + " has the data of ./muster serve or ./muster dev");
        }
        final ClusterPlan plan = planOf(data, logs, firstPort, hasFronts).capturing().games(games);
        IntStream.concat(plan.nodes().stream().flatMapToInt(NodeSpec::ports), IntStream.of(plan.hostPort()))
            .filter((port) -> !PortBlock.isFree(port)).findFirst()
            .ifPresent((port) ->
            {
                throw new CodedException(ErrorCode.PORT_IN_USE,
                    "port " + port + " is in use; free it, or choose other ports with --first-port");
            });
        new GivenSettings(plan, settings).addToPlan();
        requireMemory(plan);
        // The nodes inherit the limit, but report it only in their logs.
        OpenFileLimit.ofThisProcess().warn(OpenFileLimit.OF_NODES, System.err::println);
        final LocalCluster cluster = new LocalCluster(plan, false);
        cluster.start(() -> fileOf(cluster, logs, firstPort).write(data));
        return cluster;
    }

    /**
     * Starts the host agent, which does not end with this process. It restarts nodes that stop.
     *
     * @param others commands of further processes that it starts, by name.
     * @throws CodedException NOT_UP or FILE_UNWRITABLE.
     */
    public static void supervise(final Path data, final Map<String, List<String>> others)
    {
        final ProcessHandle agent = startHost(find(data), planOf(data, file(data)), others);
        ClusterFile.update(data, (file) -> file.withSupervisor(ProcessEntry.of(HostAgent.SUPERVISOR, agent)));
    }

    private static ProcessHandle startHost(
        final LocalCluster cluster, final ClusterPlan plan, final Map<String, List<String>> others)
    {
        final Map<String, List<String>> commands = new TreeMap<>(others);
        final Map<String, List<String>> ofBuilds = new TreeMap<>();
        for (final LocalNode node : cluster.processes())
        {
            commands.put(node.spec().processName(), node.command(node.backgroundFlags()));
            final List<String> ofBuild = new ArrayList<>(List.of(
                "{build}/muster", "node", node.spec().program(), "--config", node.spec().config().toString()));
            node.backgroundFlags().forEach((flag) -> ofBuild.addAll(List.of("--jvm", flag)));
            ofBuilds.put(node.spec().processName(), ofBuild);
        }
        try
        {
            Files.createDirectories(plan.data().resolve("builds"));
            new HostSettings("127.0.0.1", plan.hostPort(), plan.hostTokenFile().toString(), plan.data().toString(),
                plan.logs().toString(), null, plan.data().resolve("builds").toString(), commands, ofBuilds)
                .write(plan.hostFile());
            HostsFile.write(plan);
            final List<String> command = JvmCommandLine.command(HostAgent.class, HOST_JVM_FLAGS);
            command.add(plan.hostFile().toString());
            return new ProcessBuilder(command)
                .redirectInput(Platform.NO_INPUT)
                .redirectErrorStream(true)
                .redirectOutput(
                    ProcessBuilder.Redirect.appendTo(plan.logs().resolve(HostAgent.SUPERVISOR + ".log").toFile()))
                .start().toHandle();
        }
        catch (final IOException ex)
        {
            throw new CodedException(ErrorCode.FILE_UNWRITABLE, "cannot write " + ex.getMessage());
        }
    }

    /** Refuses to start without enough memory; otherwise the kernel would kill the processes one by one, much later. */
    public static void requireMemory(final ClusterPlan plan)
    {
        Preflight.checkMemory(plan.nodes().stream()
            .mapToLong((spec) -> ((long)spec.kind().heapMb() << 20) + NODE_OFF_HEAP_BYTES)
            .sum());
    }

    /** @throws CodedException ALREADY_UP if a cluster runs in the directory. */
    public static void refuseSecond(final Path data)
    {
        ClusterFile.read(data).flatMap(BackgroundCluster::supervisor).ifPresent((process) ->
        {
            throw new CodedException(ErrorCode.ALREADY_UP, "a cluster is up in " + data +
                " already (its supervisor is process " + process.pid() + ")");
        });
        read(data).stream().flatMap((cluster) -> cluster.nodes().stream()).filter(LocalNode::isRunningHere).findFirst()
            .ifPresent((node) ->
            {
                throw new CodedException(ErrorCode.ALREADY_UP, "a cluster is up in " + data + " already (" + node +
                    " is process " + node.process().orElseThrow().pid() + ")");
            });
    }

    /**
     * Finds the cluster.
     *
     * @throws CodedException NOT_UP when {@code up} was not called in this directory, or all of its processes have
     *                        ended.
     */
    public static LocalCluster find(final Path data)
    {
        final boolean isSupervised = ClusterFile.read(data).flatMap(BackgroundCluster::supervisor).isPresent();
        return read(data)
            .filter((cluster) -> isSupervised || cluster.nodes().stream().anyMatch(LocalNode::isRunningHere))
            .orElseThrow(() -> notUp(data));
    }

    /** Returns the process that restarts the nodes, or empty if there is none. */
    public static Optional<ProcessHandle> supervisor(final ClusterFile file)
    {
        return Optional.ofNullable(file.supervisor()).flatMap(ProcessEntry::process);
    }

    /** Returns the file of a cluster returned by {@link #find}. */
    public static ClusterFile file(final Path data)
    {
        return ClusterFile.read(data).orElseThrow(() -> notUp(data));
    }

    private static CodedException notUp(final Path data)
    {
        return new CodedException(ErrorCode.NOT_UP, "no cluster is up in " + data);
    }

    /**
     * Stops the cluster, and before it the supervisor. Afterwards no process of the cluster uses the folder or a port.
     *
     * @return the number of nodes that were running.
     * @throws CodedException NOT_UP.
     */
    public static long stop(final Path data)
    {
        find(data);
        final ClusterFile running = file(data);
        if (running.server() != null)
        {
            running.nodes().get(0).process().ifPresent((server) -> stop(server, SERVER_STOP_MS));
            return running.nodes().size();
        }
        ClusterFile.read(data).flatMap(BackgroundCluster::supervisor)
            .ifPresent((supervisor) -> stop(supervisor, STOP_MS));
        // The supervisor may have restarted nodes until now, so the file is read after its end.
        final LocalCluster cluster = read(data).orElseThrow(() -> notUp(data));
        final long alive = cluster.nodes().stream().filter(LocalNode::isAlive).count();
        cluster.stopAll();
        final List<ProcessEntry> processes = ClusterFile.read(data).orElse(running).nodes();
        // The admin API ends when the file is gone, and writes its timeline until then.
        ClusterFile.delete(data);
        processes.forEach((entry) -> entry.process().ifPresent((process) -> awaitEnd(process, STOP_MS)));
        return alive;
    }

    private static void stop(final ProcessHandle process, final long timeoutMs)
    {
        process.destroy();
        awaitEnd(process, timeoutMs);
    }

    private static void awaitEnd(final ProcessHandle process, final long timeoutMs)
    {
        if (!Await.within(timeoutMs, () -> !ProcessFiles.isRunning(process)))
        {
            process.destroyForcibly();
            Await.within(STOP_MS, () -> !ProcessFiles.isRunning(process));
        }
    }

    private static ClusterFile fileOf(final LocalCluster cluster, final Path logs, final int firstPort)
    {
        return new ClusterFile(logs.toAbsolutePath().toString(), firstPort, null, cluster.processes().stream()
            .map((node) -> ProcessEntry.of(node.spec().processName(), node.process().orElseThrow())).toList());
    }

    private static ProcessHandle process(final Path data, final String node)
    {
        return ClusterFile.read(data).flatMap((file) -> file.node(node).process()).orElse(null);
    }

    private static Optional<LocalCluster> read(final Path data)
    {
        return ClusterFile.read(data).map((file) ->
        {
            if (file.server() != null)
            {
                return new ServerPlan(data, file.server().members(), file.server().memberId())
                    .cluster((name) -> process(data, name));
            }
            final ClusterPlan plan = planOf(data, file);
            return new LocalCluster(plan, false, plan.nodes().stream()
                .map((spec) -> new LocalNode(spec, () -> process(data, spec.processName())))
                .toList());
        });
    }

    /** A cluster that an earlier build started may lack some kinds of nodes. */
    private static ClusterPlan planOf(final Path data, final ClusterFile file)
    {
        final List<String> names = file.nodes().stream().map(ProcessEntry::name).toList();
        return planOf(data, Path.of(file.logs()), file.firstPort(), names.contains(FrontProcess.nameOf(1))).only(names);
    }

    private static ClusterPlan planOf(final Path data, final Path logs, final int firstPort, final boolean hasFronts)
    {
        final ClusterPlan plan = new ClusterPlan(data, logs, PortBlock.at(firstPort)).withAllKinds();
        return hasFronts ? plan.withFronts() : plan;
    }
}

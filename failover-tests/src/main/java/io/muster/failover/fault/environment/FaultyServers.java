package io.muster.failover.fault.environment;

import io.muster.console.Muster;
import io.muster.node.Await;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.JvmCommandLine;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.PortBlock;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.local.ServerPlan;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The processes of {@code muster serve} with the sample games. Several servers are one cluster. */
final class FaultyServers
{
    private static final long STOP_MS = (ServerPlan.STOP_S + 5) * 1_000L;
    private static final long SECRETS_MS = 60_000;
    /** The exit status for an invalid setting. */
    private static final int REJECTED = 2;
    private static final List<String> SECRETS = List.of("cluster.key", "session.key", "status.token", "admin.token");

    private final List<PortBlock> ports = new ArrayList<>();
    private final AtomicReferenceArray<Process> processes;
    private final ClusterPlan plan;
    private final String members;
    private final LocalCluster cluster;
    private boolean isKilled;

    /** @param plan has the directories, the settings, and the ports of the first server. */
    FaultyServers(final ClusterPlan plan, final int count)
    {
        this.plan = plan;
        processes = new AtomicReferenceArray<>(count);
        IntStream.range(0, count).forEach((id) -> ports.add(id == 0 ? plan.ports() : PortBlock.claim()));
        members = ids().mapToObj((id) -> id + "=127.0.0.1:" + ports.get(id).port(0)).collect(Collectors.joining(","));
        cluster = new ServerPlan(plan.data(), members, 0)
            .clusterOnThisMachine((id) -> processes.get(id) == null ? null : processes.get(id).toHandle());
    }

    private IntStream ids()
    {
        return IntStream.range(0, processes.length());
    }

    /** Returns the nodes, each with the process of its server. */
    LocalCluster cluster()
    {
        return cluster;
    }

    List<Path> logs()
    {
        return ids().mapToObj(this::log).toList();
    }

    private Path log(final int id)
    {
        return plan.logs().resolve(id == 0 ? "server.log" : "server-" + id + ".log");
    }

    Path data(final int id)
    {
        return id == 0 ? plan.data() : plan.data().resolveSibling("data-" + id);
    }

    /** Starts the processes that do not run, and does not wait until they are ready. */
    synchronized void start()
    {
        ids().filter((id) -> !isKilled && (processes.get(id) == null || !processes.get(id).isAlive()))
            .forEach(this::start);
    }

    /** Kills the processes, also paused ones, and refuses further starts. */
    synchronized void kill()
    {
        isKilled = true;
        ids().mapToObj(processes::get).filter(Objects::nonNull).forEach((it) -> it.destroyForcibly().onExit().join());
    }

    /** A restart does not help a server that rejects its settings. */
    private void failIfRejected(final int id)
    {
        final Process process = processes.get(id);
        if (process != null && !process.isAlive() && process.exitValue() == REJECTED)
        {
            throw ErrorCode.NODE_FAILED.exception("the server ended: " + ErrorLogCheck.read(log(id), 0).lines()
                .filter((line) -> line.contains("muster: ")).reduce("", (earlier, last) -> last));
        }
    }

    private void start(final int id)
    {
        failIfRejected(id);
        final List<String> flags = new ArrayList<>(JvmCommandLine.SERVER);
        if (ports.size() > Runtime.getRuntime().availableProcessors())
        {
            // The optimizing compiler of each new server takes a core for minutes, and elections would time out.
            flags.add("-XX:TieredStopAtLevel=1");
        }
        final List<String> command = new ArrayList<>(Muster.inOwnJvm(flags));
        command.addAll(List.of("serve", "--stop-with-parent", "--data", data(id).toString()));
        command.addAll(List.of("--set", "game.samples=true"));
        command.addAll(ports.size() == 1 ? List.of("--first-port", String.valueOf(ports.get(0).port(0))) :
            List.of("--set", "master.members=" + members, "--set", "master.memberId=" + id));
        Stream.of(ProcessKind.values()).flatMap((kind) -> plan.settings(kind).entrySet().stream())
            .map((setting) -> setting.getKey() + "=" + setting.getValue().replace("\"", "")).distinct()
            .forEach((setting) -> command.addAll(List.of("--set", setting)));
        try
        {
            Files.createDirectories(plan.logs());
            if (plan.isEncrypting() && id == 0)
            {
                plan.writeSecrets();
            }
            if (id > 0 && processes.get(id) == null)
            {
                copySecrets(Files.createDirectories(data(id).resolve("conf")));
            }
            processes.set(id, new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log(id).toFile())).start());
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private void copySecrets(final Path target) throws IOException
    {
        for (final String name : SECRETS)
        {
            final Path secret = data(0).resolve("conf").resolve(name);
            Await.within(SECRETS_MS, () -> secret.toFile().length() > 0 || !processes.get(0).isAlive());
            failIfRejected(0);
            Files.copy(secret, target.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    void stop()
    {
        final List<Process> started = ids().mapToObj(processes::get).filter(Objects::nonNull).toList();
        started.forEach((process) -> process.toHandle().destroy());
        Await.within(STOP_MS, () -> started.stream().noneMatch(Process::isAlive));
        started.forEach(Process::destroyForcibly);
        ports.stream().skip(1).forEach(PortBlock::close);
    }
}

package io.muster.failover.fault.environment;

import io.muster.console.Muster;
import io.muster.console.local.ClusterPlan;
import io.muster.console.local.JvmCommandLine;
import io.muster.console.local.LocalCluster;
import io.muster.console.local.ProcessKind;
import io.muster.console.local.ServerPlan;
import io.muster.node.Await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The process of {@code muster serve} with the sample games. */
final class FaultyServer
{
    private static final long STOP_MS = (ServerPlan.STOP_S + 5) * 1_000L;

    private final List<String> command = new ArrayList<>(Muster.inOwnJvm(JvmCommandLine.SERVER));
    private final LocalCluster cluster;
    private final Path log;
    private volatile Process process;

    /** @param plan has the directories, the ports and the settings. */
    FaultyServer(final ClusterPlan plan)
    {
        final int firstPort = plan.ports().port(0);
        command.addAll(List.of("serve", "--data", plan.data().toString(), "--first-port", String.valueOf(firstPort)));
        Stream.of(ProcessKind.values()).forEach((kind) ->
            plan.settings(kind).forEach((name, value) -> command.addAll(List.of("--set", name + "=" + value))));
        cluster = new ServerPlan(plan.data(), "0=127.0.0.1:" + firstPort, 0)
            .cluster((name) -> process == null ? null : process.toHandle());
        log = plan.logs().resolve("server.log");
    }

    /** Returns the nodes, which all have this process. */
    LocalCluster cluster()
    {
        return cluster;
    }

    Path log()
    {
        return log;
    }

    /** Starts the process unless it runs, and does not wait until it is ready. */
    void start()
    {
        try
        {
            if (process == null || !process.isAlive())
            {
                Files.createDirectories(log.getParent());
                process = new ProcessBuilder(command).redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile())).start();
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    void stop()
    {
        if (process != null)
        {
            process.toHandle().destroy();
            Await.within(STOP_MS, () -> !process.isAlive());
            process.destroyForcibly();
        }
    }
}

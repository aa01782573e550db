package io.muster.failover.monitoring;

import io.muster.console.Muster;
import io.muster.failover.MusterProcess;
import io.muster.node.Await;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.JvmCommandLine;
import io.muster.operations.local.ProcessKind;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** An admin process with a log in JSON, for a cluster whose settings are written. */
final class AdminProcess implements AutoCloseable
{
    private static final Pattern READY = Pattern.compile("\\{\"time\":.*\"message\":\"ready admin .*:(\\d+)\"");

    private final MusterProcess process;

    AdminProcess(final Path folder, final ClusterPlan plan)
    {
        final List<String> command = Muster.inOwnJvm(JvmCommandLine.QUICK_START);
        command.addAll(List.of("admin", "--set", "admin.port=0", "--set", "node.log=json",
            "--set", "node.statusTokenFile=" + plan.statusTokenFile(),
            "--set", "master.members=" + plan.nodes().stream().filter((node) -> node.kind() == ProcessKind.MASTER)
            .map((master) -> master.number() + "=" + master.host() + ":" + master.firstPort())
            .collect(Collectors.joining(","))));
        process = MusterProcess.start(folder, command);
    }

    int port()
    {
        Await.until(60, process::text, () -> READY.matcher(process.err()).find());
        return Integer.parseInt(READY.matcher(process.err()).results().findFirst().orElseThrow().group(1));
    }

    String audit()
    {
        return process.out();
    }

    @Override
    public void close()
    {
        process.process().destroyForcibly().onExit().join();
    }
}

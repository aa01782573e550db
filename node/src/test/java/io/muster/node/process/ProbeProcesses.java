package io.muster.node.process;

import io.aeron.CommonContext;
import io.muster.node.Await;
import io.muster.node.ProbeNode;
import org.agrona.IoUtil;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;

/** Processes of {@link ProbeNode} that share the directory of a media driver. */
final class ProbeProcesses implements AutoCloseable
{
    final String aeronDir = CommonContext.generateRandomDirName();

    private final List<Process> processes = new ArrayList<>();

    Process start(final String... arguments) throws IOException
    {
        return startBehind(List.of(), arguments);
    }

    /** @param prefix a command that starts the rest of its command line. */
    Process startBehind(final List<String> prefix, final String... arguments) throws IOException
    {
        final List<String> command = new ArrayList<>(prefix);
        command.add(ProcessHandle.current().info().command().orElseThrow());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .filter((argument) -> argument.startsWith("--")).forEach(command::add);
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp",
            System.getProperty("java.class.path"), ProbeNode.class.getName()));
        command.addAll(List.of("--set", "node.aeronDir=" + aeronDir, "--set", "node.id=7"));
        command.addAll(List.of(arguments));

        final Process process = new ProcessBuilder(command).start();
        processes.add(process);
        return process;
    }

    static BufferedReader reader(final Process process)
    {
        return new BufferedReader(new InputStreamReader(process.getInputStream()));
    }

    /** Waits for the exit first; the few lines of output fit into the pipe. */
    static String errorsOf(final Process process) throws IOException
    {
        exitStatus(process);
        return new String(process.getErrorStream().readAllBytes());
    }

    static int exitStatus(final Process process)
    {
        Await.until(60, () -> "the end of the process", () -> !process.isAlive());
        return process.exitValue();
    }

    @Override
    public void close()
    {
        processes.forEach(Process::destroyForcibly);
        IoUtil.delete(new File(aeronDir), true);
    }
}

package io.muster.node.machine;

import io.muster.node.Await;
import io.muster.node.ProbeNode;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Starts processes as a container runtime does: with process id 1, with a small {@code /dev/shm} of their own, and with
 * a memory limit. Requires root.
 */
@Tag("nodes")
class ContainerIT
{
    private static final List<String> NAMESPACES = List.of(
        "unshare", "--mount", "--propagation", "private", "--pid", "--fork", "--kill-child", "--mount-proc");
    private static final Path GROUPS = Path.of("/sys/fs/cgroup/memory");

    private final Path shared = Path.of("/dev/shm/muster-container-" + ProcessHandle.current().pid());
    private final List<Process> processes = new ArrayList<>();

    @BeforeAll
    static void requireNamespaces() throws Exception
    {
        final List<String> command = new ArrayList<>(NAMESPACES);
        command.add("true");
        boolean isPossible;
        try
        {
            isPossible = new ProcessBuilder(command).start().waitFor() == 0;
        }
        catch (final IOException ex)
        {
            isPossible = false;
        }
        Assumptions.assumeTrue(isPossible, "process and mount namespaces require root and unshare (util-linux)");
    }

    @AfterEach
    void endProcesses() throws InterruptedException
    {
        for (final Process process : processes)
        {
            process.destroyForcibly().waitFor();
        }
        IoUtil.delete(shared.toFile(), true);
    }

    /** Both have the process id 1, and containers may share the directory. */
    @Test
    void shouldRestartAtOnceButNotBesideARunningProcess() throws Exception
    {
        final Process first = probe("true");
        assertEquals("ready probe 7", reader(first).readLine());

        final String output = output(probe("true"));
        assertTrue(output.startsWith("muster: M0112 the process 1 uses the directory " + shared), output);

        first.destroyForcibly().waitFor();
        assertEquals("ready probe 7", reader(probe("true")).readLine());
    }

    @Test
    void shouldNameTheMissingSharedMemory() throws Exception
    {
        final String output = output(probe("mount -t tmpfs -o size=32m none /dev/shm"));

        assertTrue(output.matches("muster: M0122 /dev/shm has 32 MiB free, but the media driver needs \\d+ MiB\n" +
            "hint: .*--shm-size=.*\nclosed\n"), output);
    }

    /** 64 MiB is what a container has by default. */
    @Test
    void shouldRefuseStreamsWithoutSpaceAndKeepTheOthers() throws Exception
    {
        final String output = output(start("mount -t tmpfs -o size=64m none /dev/shm", StreamLoad.class));

        assertTrue(output.startsWith("muster: M0123 /dev/shm has 64 MiB free, which is enough for connections to "),
            output);
        assertTrue(output.contains("refused STORAGE_SPACE after "), output);
        assertTrue(output.contains("\nmuster: M0123 no space in /dev/shm/"), output);
        assertTrue(output.endsWith(", failures []\n"), output);
    }

    @Test
    void shouldNameTheMemoryLimitOfTheContainer() throws Exception
    {
        Assumptions.assumeTrue(Files.isWritable(GROUPS), "no control groups of version 1");
        final Path group = Files.createDirectory(GROUPS.resolve("muster-test-" + ProcessHandle.current().pid()));
        try
        {
            Files.writeString(group.resolve("memory.limit_in_bytes"), "100m");

            final String output = output(probe("echo 0 > " + group + "/cgroup.procs"));

            assertTrue(output.matches("muster: M0113 the memory limit of the container is 100 MiB, but the process " +
                "may use \\d+ MiB: \\d+ MiB of heap \\(-Xmx\\), .*\nclosed\n"), output);
        }
        finally
        {
            endProcesses();
            Files.delete(group);
        }
    }

    private Process probe(final String preparation) throws IOException
    {
        return start(preparation, ProbeNode.class, "--set", "node.aeronDir=" + shared, "--set", "node.id=7", "--set",
            "node.diskMin=0");
    }

    /** Runs a shell command in new namespaces, and then a class in place of the shell. */
    private Process start(final String preparation, final Class<?> main, final String... arguments) throws IOException
    {
        final List<String> command = new ArrayList<>(NAMESPACES);
        command.addAll(List.of("sh", "-c", preparation + " && exec \"$@\"", "sh"));
        command.add(ProcessHandle.current().info().command().orElseThrow());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .filter((argument) -> argument.startsWith("--add-opens")).forEach(command::add);
        command.addAll(List.of("-Xmx64m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:+PerfDisableSharedMem",
            "-cp", System.getProperty("java.class.path"), main.getName()));
        command.addAll(List.of(arguments));
        final Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        processes.add(process);
        return process;
    }

    private static BufferedReader reader(final Process process)
    {
        return new BufferedReader(new InputStreamReader(process.getInputStream()));
    }

    /** Waits for the exit first; the few lines of output fit into the pipe. */
    private static String output(final Process process) throws IOException
    {
        Await.until(30, () -> "the end of the process", () -> !process.isAlive());
        return new String(process.getInputStream().readAllBytes());
    }
}

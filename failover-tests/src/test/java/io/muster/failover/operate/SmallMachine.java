package io.muster.failover.operate;

import io.muster.failover.MusterProcess;
import io.muster.node.Await;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Runs the launch script on an imitated small machine, which needs root. In a mount namespace, the files of the control
 * groups show a memory limit, and {@code /dev/shm} has half that size. The kernel does not enforce the limit, so this
 * class measures the memory of the processes instead.
 */
final class SmallMachine implements AutoCloseable
{
    private static final Path ROOT = Path.of(System.getProperty("muster.root"));
    private static final long SAMPLE_MS = 100;
    private static final String PREPARATION = """
        set -e
        mount -t tmpfs -o size=$(($0 / 2))m none /dev/shm
        mount -t tmpfs none /sys/fs/cgroup
        for group in / $(cut -d: -f3 /proc/self/cgroup)
        do
            mkdir -p /sys/fs/cgroup/memory$group /sys/fs/cgroup$group
            echo $(($0 << 20)) | tee /sys/fs/cgroup$group/memory.max > /sys/fs/cgroup/memory$group/memory.limit_in_bytes
        done
        exec "$@"
        """;

    /** The temporary directory of the JVMs. */
    final Path temporary;

    private final List<Process> processes = new CopyOnWriteArrayList<>();
    private final Path folder;
    private final Path launcher;
    private final int memoryMib;
    private long peakKib;

    /** Lays out the built jars as an archive has them, so that the script starts no build. */
    SmallMachine(final Path folder, final int memoryMib) throws IOException
    {
        this.folder = folder;
        this.memoryMib = memoryMib;
        temporary = Files.createDirectory(folder.resolve("temporary"));
        final Path lib = Files.createDirectories(folder.resolve("archive/lib"));
        final Path flags = ROOT.resolve("operations/target/classes/io/muster/operations/local/jvm.properties");
        try (Stream<Path> jars = Files.list(ROOT.resolve("console/target/lib")))
        {
            for (final Path file : Stream.concat(jars, Stream.of(flags)).toList())
            {
                Files.createSymbolicLink(lib.resolve(file.getFileName()), file);
            }
        }
        launcher = Files.copy(ROOT.resolve("muster"), lib.resolveSibling("muster"));
    }

    /** Starts a command. @param variables further ones of its environment, each as NAME=VALUE. */
    MusterProcess start(final String command, final String... variables)
    {
        final List<String> words = new ArrayList<>(List.of("unshare", "--mount", "--propagation", "private",
            "sh", "-c", PREPARATION, "" + memoryMib, "env", "JAVA_TOOL_OPTIONS=-Djava.io.tmpdir=" + temporary));
        words.addAll(List.of(variables));
        words.add(launcher.toString());
        words.addAll(List.of(command.split(" ")));
        final MusterProcess started = MusterProcess.start(folder, words);
        processes.add(started.process());
        return started;
    }

    /** Runs a command that must succeed, and returns its output. */
    String run(final String command)
    {
        final MusterProcess run = start(command);
        await(run, "");
        assertEquals(0, run.exitStatus(), run::text);
        return run.out();
    }

    /** Measures the memory until a process has ended, or has printed a text that is not empty. */
    void await(final MusterProcess process, final String text)
    {
        Await.until(Operator.COMMAND_S, process::text, () ->
        {
            peakKib = Math.max(peakKib, processes.stream().filter(Process::isAlive)
                .flatMap((it) -> Stream.concat(Stream.of(it.toHandle()), it.descendants()))
                .mapToLong(SmallMachine::residentKib).sum());
            return Await.within(SAMPLE_MS, () -> !process.process().isAlive()) ||
                !text.isEmpty() && process.text().contains(text);
        });
    }

    /** Leaves out mapped files, such as the programs: processes share them, and the kernel drops them at a limit. */
    private static long residentKib(final ProcessHandle process)
    {
        try
        {
            return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
                .filter((line) -> line.startsWith("RssAnon:") || line.startsWith("RssShmem:"))
                .mapToLong((line) -> Long.parseLong(line.replaceAll("\\D", ""))).sum();
        }
        catch (final IOException ended)
        {
            return 0;
        }
    }

    /** Returns the highest memory of all processes together since the last call. */
    long takePeakMib()
    {
        final long peakMib = peakKib >> 10;
        peakKib = 0;
        return peakMib;
    }

    @Override
    public void close()
    {
        for (final Process process : processes)
        {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().onExit().join();
        }
        // JUnit would warn about each link.
        Stream.of(launcher.resolveSibling("lib").toFile().listFiles()).forEach(File::delete);
    }
}

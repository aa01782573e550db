package io.muster.operations.host;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.ObjectWriter;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import static io.muster.node.text.PlainJson.JSON;

/**
 * The content of {@code cluster.json} in the directory of a host agent: the processes that run on this machine. {@code
 * up} writes it, and the {@link HostAgent} updates it when it has started or stopped a process.
 *
 * @param logs       directory of the logs.
 * @param firstPort  of the cluster that {@code up} started, otherwise 0.
 * @param supervisor the host agent; null if the cluster was started without one.
 * @param server     null unless {@code serve} or {@code dev} runs all nodes in one process.
 */
public record ClusterFile(
    String logs,
    int firstPort,
    ProcessEntry supervisor,
    List<ProcessEntry> nodes,
    @JsonInclude(JsonInclude.Include.NON_NULL) ServerEntry server)
{
    private static final String NAME = "cluster.json";
    private static final ObjectWriter WRITER = JSON.writerWithDefaultPrettyPrinter();

    /**
     * A process of the cluster. Its start time distinguishes it from a later process with the same id.
     *
     * @param restarts    number of times that it was restarted after it had stopped by itself.
     * @param restartedMs time of the last restart, or 0.
     * @param lastError   of the run before the last restart, or null.
     * @param build       name of its build, or null for the default one.
     * @param isStopped   true if an operator has stopped it.
     */
    public record ProcessEntry(
        String name,
        long pid,
        long beganMs,
        int restarts,
        long restartedMs,
        String lastError,
        String build,
        boolean isStopped)
    {
        private static final Duration CLOCK_SLACK = Duration.ofSeconds(2);
        private static final Duration CLOCK_STEP_MAX = Duration.ofMinutes(1);

        /** Returns the entry of a new process. */
        public static ProcessEntry of(final String name, final ProcessHandle process)
        {
            return new ProcessEntry(name, process.pid(), startTime(process).toEpochMilli(), 0, 0, null, null, false);
        }

        /** Returns the entry of a process that was never started. */
        static ProcessEntry unstarted(final String name)
        {
            return new ProcessEntry(name, 0, 0, 0, 0, null, null, false);
        }

        /** Returns the entry after a restart of a process that had stopped by itself. */
        ProcessEntry restarted(final ProcessHandle process, final String error)
        {
            return new ProcessEntry(name, process.pid(), startTime(process).toEpochMilli(), restarts + 1,
                System.currentTimeMillis(), error, build, false);
        }

        /** Returns the entry before a start that an operator has requested. */
        ProcessEntry requested(final String ofBuild)
        {
            return new ProcessEntry(name, pid, beganMs, restarts, restartedMs, lastError, ofBuild, false);
        }

        /** Returns the entry after a start that an operator has requested. */
        ProcessEntry started(final ProcessHandle process, final String ofBuild)
        {
            return new ProcessEntry(name, process.pid(), startTime(process).toEpochMilli(), restarts, restartedMs,
                lastError, ofBuild, false);
        }

        /** Returns the entry after a stop that an operator has requested. */
        ProcessEntry stopped()
        {
            return new ProcessEntry(name, pid, beganMs, restarts, restartedMs, lastError, build, true);
        }

        ProcessEntry withBeganMs(final long epochMs)
        {
            return new ProcessEntry(name, pid, epochMs, restarts, restartedMs, lastError, build, isStopped);
        }

        /** Returns the process if it runs. */
        public Optional<ProcessHandle> process()
        {
            return ProcessHandle.of(pid).filter(ProcessFiles::isRunning).filter(this::hasSameStart);
        }

        /** A step of the clock moves the boot time, and so each start time, by whole seconds. */
        private boolean hasSameStart(final ProcessHandle process)
        {
            final Duration shift = Duration.between(Instant.ofEpochMilli(beganMs), startTime(process)).abs();
            return shift.compareTo(shift.getNano() == 0 ? CLOCK_STEP_MAX : CLOCK_SLACK) <= 0;
        }

        private static Instant startTime(final ProcessHandle process)
        {
            return process.info().startInstant().orElse(Instant.EPOCH);
        }
    }

    /**
     * The place of a server in its cluster.
     *
     * @param members in the format of {@code master.members}.
     * @param url     at which players connect.
     */
    public record ServerEntry(String members, int memberId, String url)
    {
    }

    /** Creates the file of separate processes. */
    public ClusterFile(
        final String logs, final int firstPort, final ProcessEntry supervisor, final List<ProcessEntry> nodes)
    {
        this(logs, firstPort, supervisor, nodes, null);
    }

    public static boolean exists(final Path data)
    {
        return Files.exists(data.resolve(NAME));
    }

    /** Returns the file, or empty if no cluster was started in this directory. */
    public static Optional<ClusterFile> read(final Path data)
    {
        try
        {
            return !exists(data) ? Optional.empty() : Optional.of(
                JSON.readValue(data.resolve(NAME).toFile(), ClusterFile.class).corrected(ProcessIdentities.read(data)));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private ClusterFile corrected(final ProcessIdentities identities)
    {
        return new ClusterFile(logs, firstPort, supervisor == null ? null : identities.corrected(supervisor),
            nodes.stream().map(identities::corrected).toList(), server);
    }

    /** Replaces the file as a whole, since other processes may read it at the same time. */
    public void write(final Path data)
    {
        try
        {
            ProcessIdentities.write(data, Stream.concat(Stream.ofNullable(supervisor), nodes.stream()));
            DurableFiles.write(data.resolve(NAME), WRITER.writeValueAsBytes(this));
        }
        catch (final IOException ex)
        {
            throw new CodedException(ErrorCode.FILE_UNWRITABLE, "cannot write " + ex.getMessage());
        }
    }

    /** Changes the file, if it exists. A lock keeps {@code up} and its agent from undoing each other's change. */
    public static synchronized void update(final Path data, final UnaryOperator<ClusterFile> change)
    {
        try (FileChannel lock =
            FileChannel.open(data.resolve(NAME + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE))
        {
            lock.lock();
            read(data).map(change).ifPresent((file) -> file.write(data));
        }
        catch (final IOException ex)
        {
            throw new CodedException(ErrorCode.FILE_UNWRITABLE, "cannot lock " + ex.getMessage());
        }
    }

    /** Deletes the file for good: an update that has already read the file would write it again. */
    public static synchronized void delete(final Path data)
    {
        try
        {
            DurableFiles.delete(data.resolve(NAME));
            if (Files.exists(data.resolve(NAME + ".lock")))
            {
                try (FileChannel lock = FileChannel.open(data.resolve(NAME + ".lock"), StandardOpenOption.WRITE))
                {
                    lock.lock();
                    DurableFiles.delete(data.resolve(NAME));
                }
            }
            DurableFiles.delete(ProcessIdentities.fileIn(data));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Returns a node's entry. */
    public ProcessEntry node(final String name)
    {
        return nodes.stream().filter((node) -> node.name().equals(name)).findFirst().orElseThrow();
    }

    public ClusterFile withSupervisor(final ProcessEntry process)
    {
        return new ClusterFile(logs, firstPort, process, nodes);
    }

    public ClusterFile withNode(final ProcessEntry changed)
    {
        final List<ProcessEntry> others =
            nodes.stream().filter((node) -> !node.name().equals(changed.name())).toList();
        return new ClusterFile(logs, firstPort, supervisor, Stream.concat(others.stream(), Stream.of(changed))
            .sorted(Comparator.comparing(ProcessEntry::name)).toList());
    }
}

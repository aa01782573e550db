package io.muster.operations.host;

import io.muster.node.disk.DurableFiles;
import io.muster.node.machine.ProcessIds;
import io.muster.operations.host.ClusterFile.ProcessEntry;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recognizes the processes of a {@link ClusterFile} after a step of the clock, which moves the start time of every
 * running process. The identities have a file of their own, because release 0.4 refuses further fields in the other.
 *
 * @param lines each has a process id and its {@link ProcessIds#identityOf identity}.
 */
record ProcessIdentities(List<String> lines)
{
    static Path fileIn(final Path data)
    {
        return data.resolve("cluster.pids");
    }

    static void write(final Path data, final Stream<ProcessEntry> entries) throws IOException
    {
        DurableFiles.write(fileIn(data), entries.filter((entry) -> entry.process().isPresent())
            .flatMap((entry) -> lineOf(entry.pid()).stream()).distinct().map((line) -> line + "\n")
            .collect(Collectors.joining()));
    }

    private static Optional<String> lineOf(final long pid)
    {
        return ProcessIds.identityOf(pid).map((identity) -> pid + " " + identity);
    }

    static ProcessIdentities read(final Path data)
    {
        try
        {
            return new ProcessIdentities(Files.readAllLines(fileIn(data)));
        }
        catch (final IOException ofAnEarlierRelease)
        {
            return new ProcessIdentities(List.of());
        }
    }

    /** Returns an entry with the start time that its process has now, or as it is if that process has ended. */
    ProcessEntry corrected(final ProcessEntry entry)
    {
        return ProcessHandle.of(entry.pid()).map((process) -> ProcessEntry.of(entry.name(), process).beganMs())
            .filter((beganMs) -> isSame(entry.pid(), beganMs - entry.beganMs())).map(entry::withBeganMs).orElse(entry);
    }

    /** Release 0.4 records no identity. A step moves a start time by whole seconds, and keeps its fraction. */
    private boolean isSame(final long pid, final long shiftMs)
    {
        return lines.stream().anyMatch((line) -> line.startsWith(pid + " ")) ?
            lineOf(pid).filter(lines::contains).isPresent() : shiftMs % 1_000 == 0 && ProcessIds.runsMuster(pid);
    }
}

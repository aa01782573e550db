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
 * running process.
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
        catch (final IOException notWrittenYet)
        {
            return new ProcessIdentities(List.of());
        }
    }

    /** Returns an entry with the start time that its process has now, or as it is if that process has ended. */
    ProcessEntry corrected(final ProcessEntry entry)
    {
        return ProcessHandle.of(entry.pid()).filter((any) -> lineOf(entry.pid()).filter(lines::contains).isPresent())
            .map((process) -> entry.withBeganMs(ProcessEntry.of(entry.name(), process).beganMs())).orElse(entry);
    }
}

package io.muster.world.stream;

import io.muster.node.disk.DurableFiles;
import org.agrona.concurrent.EpochClock;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Appends events to files of JSON lines. A name has the time at which the file began, so the files of all world nodes
 * sort in the order of the stream.
 */
final class FileSink implements EventSink
{
    /** A file ends at this size, and with each hour. */
    static final long FILE_BYTES_MAX = 256L << 20;

    private static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final String NAMES = "\\d{8}T\\d{6}\\.\\d{3}Z-\\d+\\.jsonl";

    private final Path directory;
    private final String suffix;
    private final long keptMs;
    private final EpochClock clock;

    private Path file;
    private long beganMs;
    private long bytes;

    FileSink(final Path directory, final int nodeId, final long keptMs, final EpochClock clock)
    {
        this.directory = directory;
        this.keptMs = keptMs;
        this.clock = clock;
        suffix = "-" + nodeId + ".jsonl";
    }

    @Override
    public String name()
    {
        return "file";
    }

    @Override
    public String target()
    {
        return directory.toString();
    }

    @Override
    public int send(final List<String> events) throws IOException
    {
        final long nowMs = clock.time();
        if (file == null || nowMs / HOUR_MS > beganMs / HOUR_MS || bytes >= FILE_BYTES_MAX)
        {
            begin(nowMs);
        }

        // After a failure the next call begins a file, and so repairs the end of this file.
        final Path present = file;
        final String text = String.join("\n", events) + "\n";
        file = null;
        DurableFiles.append(present, text);
        file = present;
        bytes += text.length();
        return events.size();
    }

    private void begin(final long nowMs) throws IOException
    {
        DurableFiles.createDirectories(directory);
        final List<Path> files;
        try (Stream<Path> all = Files.list(directory))
        {
            files = all.filter((it) -> it.getFileName().toString().matches(NAMES)).sorted().toList();
        }

        final List<Path> own = files.stream().filter((it) -> it.toString().endsWith(suffix)).toList();
        if (!own.isEmpty())
        {
            cutUnfinishedLine(own.get(own.size() - 1));
        }

        for (final Path old : files)
        {
            if (old.getFileName().toString().compareTo(nameOf(nowMs - keptMs - HOUR_MS)) < 0)
            {
                DurableFiles.delete(old);
            }
        }

        beganMs = Math.max(nowMs, beganMs + 1);
        bytes = 0;
        file = directory.resolve(nameOf(beganMs));
    }

    private String nameOf(final long timeMs)
    {
        return TIME.format(Instant.ofEpochMilli(timeMs)) + suffix;
    }

    /** A crash or a full disk may have left a part of an event, which the queue still has. */
    private static void cutUnfinishedLine(final Path path) throws IOException
    {
        try (RandomAccessFile contents = new RandomAccessFile(path.toFile(), "rw"))
        {
            long length = contents.length();
            for (; length > 0; length--)
            {
                contents.seek(length - 1);
                if (contents.read() == '\n')
                {
                    break;
                }
            }

            contents.setLength(length);
        }

        if (Files.size(path) == 0)
        {
            DurableFiles.delete(path);
        }
    }

    @Override
    public void pause()
    {
        file = null;
    }
}

package io.muster.node.capture;

import net.openhft.chronicle.bytes.Bytes;
import net.openhft.chronicle.core.Jvm;
import net.openhft.chronicle.core.onoes.ExceptionHandler;
import net.openhft.chronicle.queue.ExcerptAppender;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueueBuilder;
import net.openhft.chronicle.queue.rollcycles.LegacyRollCycles;
import net.openhft.chronicle.wire.DocumentContext;
import org.agrona.CloseHelper;
import org.agrona.concurrent.EpochClock;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * The files of a capture, written with Chronicle Queue. Chronicle starts a new file when its clock reaches another
 * minute. This clock only advances when the present file is large or old enough. Files are named after the minute in
 * which they were created, or a later one if that name exists.
 */
final class CaptureQueue implements AutoCloseable
{
    private static final long CYCLE_MS = LegacyRollCycles.MINUTELY.lengthInMillis();
    private static final DateTimeFormatter NAME =
        DateTimeFormatter.ofPattern(LegacyRollCycles.MINUTELY.format()).withZone(ZoneOffset.UTC);
    /** Files are mapped and extended in blocks of this size. The minimum is larger than any batch. */
    private static final int BLOCK_BYTES_MIN = 2 << 20;
    private static final int BLOCK_BYTES_MAX = 16 << 20;
    private static final long CHECK_BYTES = 1 << 20;
    /** Upper bound of the data that is written between two checks. */
    private static final long CHECK_MARGIN_BYTES = 4 << 20;
    private static final long CHECK_MS = 1_000;
    /**
     * Chronicle waits this long for another writer to finish the header of a file, by default for ten seconds. There is
     * no other writer, but a power cut can leave a file without its header.
     */
    private static final long OTHER_WRITER_MS = 250;
    /** Chronicle logs irrelevant messages through java.util.logging. Without this reference the level would be lost. */
    private static final Logger CHRONICLE_LOGGER = Logger.getLogger("net.openhft");

    static
    {
        CHRONICLE_LOGGER.setLevel(Level.OFF);
        System.setProperty("chronicle.analytics.disable", "true");
        System.setProperty("chronicle.disk.monitor.disable", "true");
        Jvm.setExceptionHandlers(ExceptionHandler.ignoresEverything(), ExceptionHandler.ignoresEverything(),
            ExceptionHandler.ignoresEverything(), ExceptionHandler.ignoresEverything());
    }

    private final CaptureSettings settings;
    private final EpochClock clock;
    private final CaptureRetention retention;
    private final FileStore disk;
    private final SingleChronicleQueue queue;
    private final ExcerptAppender appender;
    private final BatchFileWriter batchWriter = new BatchFileWriter();
    private final int blockBytes;
    private Path file;
    /** The same file, in the form whose test for existence allocates nothing. */
    private File written;
    private long cycleMs;
    private long startMs;
    private long fileBytes;
    private long uncheckedBytes = CHECK_BYTES;
    private long checkedMs;
    private boolean hasRoom;

    CaptureQueue(final CaptureSettings settings, final EpochClock clock, final CaptureCounters counters)
        throws IOException
    {
        this.settings = settings;
        this.clock = clock;
        retention = new CaptureRetention(settings, counters);
        Files.createDirectories(settings.dir);
        CaptureLock.restrict(settings.dir);
        // Chronicle keeps its write lock in this file, as a process id, and frees the lock only if no such process
        // exists. In a container the id of a killed writer exists again. CaptureLock excludes other writers, and
        // Chronicle rebuilds the other contents from the names of the files.
        Files.deleteIfExists(settings.dir.resolve(SingleChronicleQueue.QUEUE_METADATA_FILE));
        CaptureCompression.deletePartials(settings.dir);
        disk = Files.getFileStore(settings.dir);
        blockBytes = (int)Math.max(BLOCK_BYTES_MIN, Math.min(BLOCK_BYTES_MAX, settings.rollBytes / 4));
        queue = SingleChronicleQueueBuilder.binary(settings.dir)
            .rollCycle(LegacyRollCycles.MINUTELY)
            .timeProvider(() -> cycleMs)
            .blockSize(blockBytes)
            .timeoutMS(OTHER_WRITER_MS)
            .build();
        try
        {
            appender = queue.createAppender();
            // An incomplete write of a killed process is never overwritten.
            cycleMs = Math.max((queue.lastCycle() + 1L) * CYCLE_MS, afterNewestFileMs());
            roll();
            retention.await();
        }
        catch (final RuntimeException ex)
        {
            CloseHelper.quietClose(queue);
            throw ex;
        }
    }

    /** Chronicle does not know the compressed files, and could give a new file one of their names. */
    private long afterNewestFileMs()
    {
        return CaptureFileReader.list(settings.dir).stream().map((it) -> it.getFileName().toString())
            .filter((name) -> name.matches("\\d{8}-\\d{4}\\..*"))
            .mapToLong((name) -> Instant.from(NAME.parse(name.split("\\.")[0])).toEpochMilli() + CYCLE_MS)
            .max().orElse(Long.MIN_VALUE);
    }

    /**
     * True if the disk has enough free space. The disk is examined once in a while only.
     *
     * @throws IOException if the directory or the present file was deleted; writes to that file would succeed.
     */
    boolean hasRoom() throws IOException
    {
        final long nowMs = clock.time();
        if (uncheckedBytes >= CHECK_BYTES || nowMs - checkedMs >= CHECK_MS)
        {
            uncheckedBytes = 0;
            checkedMs = nowMs;
            if (fileBytes > 0 && !written.exists())
            {
                throw new NoSuchFileException(file.toString());
            }
            hasRoom = disk.getUsableSpace() >= settings.diskBytesMin + CHECK_MARGIN_BYTES;
        }
        return hasRoom;
    }

    /**
     * Writes a batch.
     *
     * @param batch  its parts; the data is between position and limit of each.
     * @param length the total length in bytes.
     */
    void append(final ByteBuffer[] batch, final int length) throws IOException
    {
        if (fileBytes >= settings.rollBytes || clock.time() - startMs >= settings.rollAgeMs)
        {
            cycleMs += CYCLE_MS;
            roll();
        }
        try (DocumentContext document = appender.writingDocument())
        {
            write(document, batch, length);
        }
        if (fileBytes == 0 && settings.compresses)
        {
            // Chronicle has ended the previous file only with this write.
            CaptureCompression.before(file);
        }
        fileBytes += length;
        uncheckedBytes += length;
    }

    /** Writes a batch completely, or rolls it back. */
    private void write(final DocumentContext document, final ByteBuffer[] batch, final int length)
        throws IOException
    {
        try
        {
            final Bytes<?> target = document.wire().bytes();
            batchWriter.write(file, batch, target.writePosition());
            target.writeSkip(length);
        }
        catch (final IOException | RuntimeException | AssertionError | InternalError failure)
        {
            document.rollbackOnClose();
            throw failure;
        }
    }

    boolean writesTo(final List<Path> files)
    {
        return files.contains(file);
    }

    /** Closes the present file, and deletes it if it is empty. */
    @Override
    public void close()
    {
        retention.await();
        CloseHelper.closeAll(batchWriter, appender, queue);
        if (fileBytes == 0)
        {
            written.delete();
        }
    }

    /** Starts a new file with the next batch. */
    private void roll()
    {
        startMs = clock.time();
        cycleMs = Math.max(startMs, cycleMs);
        fileBytes = 0;
        file = settings.dir.resolve(NAME.format(Instant.ofEpochMilli(cycleMs)) + CaptureFileReader.SUFFIX);
        written = file.toFile();
        retention.makeRoom(settings.rollBytes + 3L * blockBytes);
    }
}

package io.muster.master.cluster.disk;

import io.aeron.archive.checksum.Checksums;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.RecordingLog.Entry;
import io.aeron.protocol.DataHeaderFlyweight;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.SnapshotBeginDecoder;
import org.agrona.BitUtil;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/** The snapshots of a stopped replica, and ways to corrupt them. */
public final class SnapshotFiles
{
    public static final int OF_SERVICE = 0;
    public static final int OF_CONSENSUS_MODULE = -1;

    private static final int PAGE_BYTES = 4096;

    private final Path dir;
    private final int age;

    /** @param dir of the replica. */
    public SnapshotFiles(final Path dir)
    {
        this(dir, 0);
    }

    private SnapshotFiles(final Path dir, final int age)
    {
        this.dir = dir;
        this.age = age;
    }

    /** Returns the same files, of which the methods for the newest snapshot change an older one. */
    public SnapshotFiles older(final int snapshots)
    {
        return new SnapshotFiles(dir, snapshots);
    }

    /** Returns the positions of the valid snapshots, newest first. */
    public List<Long> positions()
    {
        return valid(OF_SERVICE).stream().map((entry) -> entry.logPosition).toList();
    }

    /** Flips one bit in the middle of the newest snapshot's recording. */
    public void flipABit(final int serviceId)
    {
        withFile(file(valid(serviceId).get(age)), (bytes) ->
        {
            final int index = recordedBytes(bytes) / 2 / 32 * 32 + 3 + DataHeaderFlyweight.HEADER_LENGTH;
            bytes.putByte(index, (byte)(bytes.getByte(index) ^ 4));
        });
    }

    public void flipABitInAll()
    {
        for (final Entry entry : valid(OF_SERVICE))
        {
            withFile(file(entry), (bytes) -> bytes.putByte(40, (byte)(bytes.getByte(40) ^ 1)));
        }
    }

    /** Gives the last frame of the newest snapshot an invalid length. */
    public void lengthenAFrame()
    {
        withFile(file(valid(OF_SERVICE).get(age)), (bytes) ->
            bytes.putByte(lastFrame(bytes) + 3, (byte)0x40));
    }

    /** Truncates the file of the newest snapshot in the middle of the recorded data. */
    public void truncate()
    {
        final File file = file(valid(OF_SERVICE).get(age));
        final int[] length = new int[1];
        withFile(file, (bytes) -> length[0] = recordedBytes(bytes) / 2);
        try (FileChannel channel = FileChannel.open(file.toPath(), StandardOpenOption.WRITE))
        {
            channel.truncate(length[0]);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    public void delete()
    {
        try
        {
            Files.delete(file(valid(OF_SERVICE).get(age)).toPath());
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Makes the newest snapshot look as if a later schema version had written it. A second call undoes it. */
    public void flipVersion()
    {
        withFile(file(valid(OF_SERVICE).get(age)), (bytes) ->
        {
            final MessageHeaderDecoder header = new MessageHeaderDecoder();
            int frame = 0;
            while (header.wrap(bytes, frame + DataHeaderFlyweight.HEADER_LENGTH).schemaId() !=
                SnapshotBeginDecoder.SCHEMA_ID)
            {
                frame += BitUtil.align(bytes.getInt(frame), DataHeaderFlyweight.HEADER_LENGTH);
            }
            final int message = frame + DataHeaderFlyweight.HEADER_LENGTH;
            final int version = message + MessageHeaderDecoder.versionEncodingOffset();
            bytes.putByte(version + 1, (byte)(bytes.getByte(version + 1) ^ 1));
            final int length = BitUtil.align(bytes.getInt(frame), DataHeaderFlyweight.HEADER_LENGTH);
            bytes.putInt(frame + DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET, Checksums.crc32c().compute(
                bytes.addressOffset(), message, length - DataHeaderFlyweight.HEADER_LENGTH));
        });
    }

    /** Appends a frame of three pages to the log of which only the first was written, as after a kill. */
    public void tearTheLog()
    {
        withFile(logFile(), (bytes) ->
        {
            final int end = recordedBytes(bytes);
            bytes.putBytes(end, bytes, lastFrame(bytes), DataHeaderFlyweight.HEADER_LENGTH);
            bytes.putInt(end + DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET, end);
            bytes.putInt(end, 3 * PAGE_BYTES);
        });
    }

    /** Gives replicas the longest of their logs, and repeats its last frame until one crosses the first MiB. */
    public static void endLogsAcrossAMib(final List<SnapshotFiles> replicas)
    {
        final UnsafeBuffer longest = new UnsafeBuffer(ByteBuffer.allocateDirect(2 << 20));
        replicas.forEach((it) -> withFile(it.logFile(), (bytes) ->
            longest.putBytes(0, bytes, 0, recordedBytes(bytes))));
        final int last = lastFrame(longest);
        final int end = recordedBytes(longest);
        // Zeros lengthen the copies, so that none ends at the MiB.
        for (int frame = end, next; frame < 1 << 20; frame = next)
        {
            next = BitUtil.align(frame + end - last, PAGE_BYTES / 4) + PAGE_BYTES / 8;
            longest.putBytes(frame, longest, last, end - last);
            longest.putInt(frame, next - frame);
            longest.putInt(frame + DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET, frame);
            final int message = frame + DataHeaderFlyweight.HEADER_LENGTH;
            longest.putInt(frame + DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET,
                Checksums.crc32c().compute(longest.addressOffset(), message, next - message));
        }
        replicas.forEach((it) -> withFile(it.logFile(), (bytes) -> bytes.putBytes(0, longest, 0, longest.capacity())));
    }

    private File logFile()
    {
        try (RecordingLog log = new RecordingLog(dir.resolve("cluster").toFile(), false))
        {
            return dir.resolve("archive").resolve(log.findLastTermRecordingId() + "-0.rec").toFile();
        }
    }

    private List<Entry> valid(final int serviceId)
    {
        try (RecordingLog log = new RecordingLog(dir.resolve("cluster").toFile(), false))
        {
            return log.entries().stream()
                .filter((it) -> it.isValid && it.type == RecordingLog.ENTRY_TYPE_SNAPSHOT && it.serviceId == serviceId)
                .sorted(Comparator.comparingLong((Entry it) -> it.logPosition).reversed())
                .toList();
        }
    }

    private File file(final Entry entry)
    {
        return dir.resolve("archive").resolve(entry.recordingId + "-0.rec").toFile();
    }

    /** Returns the end of the last valid frame. */
    private static int recordedBytes(final UnsafeBuffer bytes)
    {
        final int last = lastFrame(bytes);
        return last + BitUtil.align(bytes.getInt(last), DataHeaderFlyweight.HEADER_LENGTH);
    }

    private static int lastFrame(final UnsafeBuffer bytes)
    {
        int last = 0;
        for (int frame = 0; bytes.getInt(frame) > 0; frame = last +
            BitUtil.align(bytes.getInt(last), DataHeaderFlyweight.HEADER_LENGTH))
        {
            last = frame;
        }
        return last;
    }

    private static void withFile(final File file, final Consumer<UnsafeBuffer> change)
    {
        final MappedByteBuffer mapped = IoUtil.mapExistingFile(file, file.getName());
        try
        {
            change.accept(new UnsafeBuffer(mapped));
        }
        finally
        {
            IoUtil.unmap(mapped);
        }
    }
}

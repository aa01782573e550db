package io.muster.master.recording;

import io.aeron.Aeron;
import io.aeron.archive.CatalogView;
import io.aeron.archive.checksum.Checksum;
import io.aeron.archive.checksum.Checksums;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.cluster.RecordingLog;
import io.aeron.exceptions.AeronException;
import io.aeron.protocol.DataHeaderFlyweight;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.SnapshotBeginDecoder;
import io.muster.codecs.SnapshotEndDecoder;
import io.muster.master.engine.Engine;
import io.muster.master.recording.ValidSnapshots.SnapshotPair;
import io.muster.node.disk.BlockGzip;
import io.muster.node.disk.ScratchDirectory;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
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
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

import static io.aeron.protocol.DataHeaderFlyweight.HEADER_LENGTH;

/**
 * The log and the snapshots in the directory of one replica, which may be stopped, killed or running. Nothing is
 * changed: files that Aeron opens for writing are copied first.
 */
public final class ReplicaFiles
{
    private static final String CATALOG = RecordingLayout.CATALOG;
    private static final String SUFFIX = ".rec";
    private static final int MISSING_MAX = 16;
    /** Space for the first two frames of a recording. */
    private static final int HEAD_BYTES = 256 * 1024;

    private final Path dir;
    private final File archiveDir;
    private final RecordingLayout log;
    private final List<SnapshotPair> snapshots;
    private final boolean isStoppedCleanly;

    private ReplicaFiles(
        final Path dir, final File archiveDir, final RecordingLayout recorded, final List<SnapshotPair> snapshots)
    {
        this.dir = dir;
        this.archiveDir = archiveDir;
        isStoppedCleanly = recorded.stopPosition() != AeronArchive.NULL_POSITION;
        log = isStoppedCleanly ? recorded : recorded.until(endOf(recorded));
        this.snapshots = snapshots.stream().filter(this::isComplete).toList();
    }

    /** True unless the replica was stopped while it wrote the snapshot. Corruption is reported where it is read. */
    private boolean isComplete(final SnapshotPair snapshot)
    {
        try
        {
            final RecordingLayout recorded = recordingOf(snapshot);
            final RecordedMessageReader messages = messages(recorded);
            final MessageHeaderDecoder header = new MessageHeaderDecoder();
            final long last = Math.max(recorded.startPosition(), recorded.stopPosition() - 1);
            boolean isEnd = false;
            messages.begin(recorded, last - recorded.termOffset(last));
            while (messages.next())
            {
                header.wrap(messages.buffer(), messages.offset());
                isEnd = header.schemaId() == SnapshotEndDecoder.SCHEMA_ID &&
                    header.templateId() == SnapshotEndDecoder.TEMPLATE_ID;
            }
            return isEnd;
        }
        catch (final CorruptionException ex)
        {
            return true;
        }
    }

    /**
     * Opens the directory of a replica, {@code master.dir} of its settings.
     *
     * @throws CorruptionException if it is not such a directory, or a file that lists its contents is missing or
     * corrupt.
     */
    public static ReplicaFiles open(final Path dir)
    {
        final File archiveDir = dir.resolve("archive").toFile();
        final File recordingLog = dir.resolve("cluster").resolve(RecordingLog.RECORDING_LOG_FILE_NAME).toFile();
        require(Files.isDirectory(dir), dir + " is not a directory");
        require(new File(archiveDir, CATALOG).exists(), dir + " has no archive/" + CATALOG);
        require(recordingLog.exists(), dir + " has no cluster/" + RecordingLog.RECORDING_LOG_FILE_NAME);
        try
        {
            final ValidSnapshots snapshots = readCopy(recordingLog);
            require(snapshots.logRecordingId() != Aeron.NULL_VALUE, recordingLog + " has no log");
            final RecordingLayout log = recording(archiveDir, snapshots.logRecordingId());
            require(log.streamId() == RecordingLayout.LOG_STREAM,
                recordingLog + " names recording " + log.recordingId() + " as the log, but it is another stream");
            return new ReplicaFiles(dir, archiveDir, log, unpurged(archiveDir, snapshots.snapshots()));
        }
        catch (final IOException | UncheckedIOException ex)
        {
            throw new CorruptionException(dir + " cannot be read: " + ex, ex);
        }
    }

    /**
     * The recording log still lists the snapshots that were purged since the replica started. They are the oldest ones,
     * and each look-up reads the whole catalog, so the search ends after some that are missing.
     */
    private static List<SnapshotPair> unpurged(final File archiveDir, final List<SnapshotPair> newestFirst)
    {
        final List<SnapshotPair> left = new ArrayList<>();
        for (int i = 0; i < newestFirst.size() && i - left.size() < MISSING_MAX; i++)
        {
            if (!recordings(archiveDir, newestFirst.get(i).service().recordingId()).isEmpty())
            {
                left.add(newestFirst.get(i));
            }
        }
        return left;
    }

    /** Reads a copy, because Aeron always opens this file for writing. */
    private static ValidSnapshots readCopy(final File recordingLog) throws IOException
    {
        final Path copy = Files.createTempDirectory(ScratchDirectory.ofThisProcess(), "muster-recording-log");
        try
        {
            Files.write(copy.resolve(recordingLog.getName()), Files.readAllBytes(recordingLog.toPath()));
            return ValidSnapshots.of(copy.toFile());
        }
        catch (final IllegalArgumentException | IllegalStateException | IndexOutOfBoundsException |
            AeronException ex)
        {
            throw new CorruptionException(recordingLog + " is corrupt: " + ex.getMessage(), ex);
        }
        finally
        {
            IoUtil.delete(copy.toFile(), true);
        }
    }

    private static RecordingLayout recording(final File archiveDir, final long recordingId)
    {
        final List<RecordingLayout> found = recordings(archiveDir, recordingId);
        require(!found.isEmpty(), new File(archiveDir, CATALOG) + " has no recording " + recordingId);
        require(found.get(0).isPossible(), new File(archiveDir, CATALOG) + " has the invalid entry " + found.get(0));
        return found.get(0);
    }

    /** Returns one recording or none. Aeron maps the catalog read-only. */
    private static List<RecordingLayout> recordings(final File archiveDir, final long recordingId)
    {
        final List<RecordingLayout> found = new ArrayList<>();
        try
        {
            CatalogView.listRecording(archiveDir, recordingId, RecordingLayout.listener(found::add));
            return found;
        }
        catch (final IllegalArgumentException | IllegalStateException | IndexOutOfBoundsException |
            ArchiveException ex)
        {
            throw new CorruptionException(new File(archiveDir, CATALOG) + " is corrupt: " + ex.getMessage(), ex);
        }
    }

    /** Returns the end of the last frame of a recording that was not stopped cleanly. */
    private long endOf(final RecordingLayout recorded)
    {
        long position = recorded.startPosition();
        for (final String name : namesOf(recorded))
        {
            final String base = name.substring(name.indexOf('-') + 1, name.length() - SUFFIX.length());
            position = Math.max(position, Long.parseLong(base));
        }
        final File file = recorded.fileOf(archiveDir, position);
        require(file.exists(), "the file " + file + " is missing");
        return position - recorded.fileOffset(position) + endOf(file, (int)recorded.fileOffset(position));
    }

    private List<String> namesOf(final RecordingLayout recorded)
    {
        final String[] names = archiveDir.list(
            (folder, name) -> name.matches(recorded.recordingId() + "-\\d{1,18}" + SUFFIX));
        return names == null ? List.of() : List.of(names);
    }

    private static int endOf(final File file, final int firstFrame)
    {
        return mapped(file, (bytes) ->
        {
            int offset = firstFrame;
            int length = lengthAt(bytes, offset);
            while (length > 0)
            {
                offset += length;
                length = lengthAt(bytes, offset);
            }
            return offset;
        });
    }

    /** Returns the aligned length of a frame, or 0 if no whole frame begins there. */
    private static int lengthAt(final UnsafeBuffer bytes, final int offset)
    {
        if (offset > bytes.capacity() - HEADER_LENGTH)
        {
            return 0;
        }
        final int length = bytes.getInt(offset);
        return length < HEADER_LENGTH || length > bytes.capacity() - offset ? 0 : BitUtil.align(length, HEADER_LENGTH);
    }

    private static <T> T mapped(final File file, final Function<UnsafeBuffer, T> look)
    {
        final MappedByteBuffer mapped = IoUtil.mapExistingFile(file, FileChannel.MapMode.READ_ONLY, file.getName());
        try
        {
            return look.apply(new UnsafeBuffer(mapped));
        }
        finally
        {
            IoUtil.unmap(mapped);
        }
    }

    /**
     * Detects whether a recording has checksums, which the archive does not note. It stores the CRC of a frame in place
     * of the session id. One of the first two frames may be corrupt.
     */
    private Checksum checksumOf(final RecordingLayout recording)
    {
        final File file = recording.fileOf(archiveDir, recording.startPosition());
        if (recording.stopPosition() <= recording.startPosition() || !Files.exists(BlockGzip.stored(file.toPath())))
        {
            return null;
        }
        final int first = (int)recording.fileOffset(recording.startPosition());
        if (file.exists())
        {
            return mapped(file, (bytes) -> checksumOf(bytes, first));
        }
        final ByteBuffer head = ByteBuffer.allocateDirect(HEAD_BYTES);
        try
        {
            BlockGzip.read(file.toPath(), first, head);
            return checksumOf(new UnsafeBuffer(head), 0);
        }
        catch (final IOException ex)
        {
            throw new CorruptionException("the file " + file + " cannot be read: " + ex, ex);
        }
        finally
        {
            BufferUtil.free(head);
        }
    }

    private static Checksum checksumOf(final UnsafeBuffer bytes, final int first)
    {
        final int second = first + lengthAt(bytes, first);
        final boolean isOneSession = sessionAt(bytes, first) == sessionAt(bytes, second);
        return hasChecksum(bytes, first) || hasChecksum(bytes, second) || !isOneSession && second > first ?
            Checksums.crc32c() : null;
    }

    private static boolean hasChecksum(final UnsafeBuffer bytes, final int frame)
    {
        final int length = lengthAt(bytes, frame);
        return length > HEADER_LENGTH && sessionAt(bytes, frame) == Checksums.crc32c().compute(
            bytes.addressOffset(), frame + HEADER_LENGTH, length - HEADER_LENGTH);
    }

    private static int sessionAt(final UnsafeBuffer bytes, final int frame)
    {
        return lengthAt(bytes, frame) == 0 ? 0 : bytes.getInt(frame + DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET);
    }

    /** Returns the directory as it was opened. */
    public Path dir()
    {
        return dir;
    }

    /** Returns the log, from the first position that was not purged to its last whole frame. */
    public RecordingLayout log()
    {
        return log;
    }

    /** Returns the complete snapshots that are not marked invalid, newest first. */
    public List<SnapshotPair> snapshots()
    {
        return snapshots;
    }

    /** True if the replica was stopped; false if it was killed or still runs. */
    public boolean isStoppedCleanly()
    {
        return isStoppedCleanly;
    }

    /** Returns a reader for one of this replica's recordings, with the right checksum. */
    public RecordedMessageReader messages(final RecordingLayout recording)
    {
        return new RecordedMessageReader(archiveDir, checksumOf(recording));
    }

    /**
     * Loads a snapshot into an empty engine.
     *
     * @throws CorruptionException if the files are corrupt.
     * @throws io.muster.master.engine.snapshot.SnapshotException if the engine cannot load the snapshot.
     */
    public void restore(final SnapshotPair snapshot, final Engine engine)
    {
        final EngineSnapshotLoader section = new EngineSnapshotLoader(snapshot.service(), engine);
        final RecordingLayout recorded = recordingOf(snapshot);
        messages(recorded).read(recorded, section);
        section.finish();
    }

    private RecordingLayout recordingOf(final SnapshotPair snapshot)
    {
        final RecordingLayout recorded = recording(archiveDir, snapshot.service().recordingId());
        return recorded.stopPosition() == AeronArchive.NULL_POSITION ? recorded.until(endOf(recorded)) : recorded;
    }

    /**
     * Returns the engine's digest at a snapshot, which is in the snapshot's first record.
     *
     * @throws CorruptionException if the files are corrupt up to there.
     */
    public long digestOf(final SnapshotPair snapshot)
    {
        final RecordingLayout recorded = recordingOf(snapshot);
        final RecordedMessageReader messages = messages(recorded);
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        messages.begin(recorded, recorded.startPosition());
        while (messages.next())
        {
            header.wrap(messages.buffer(), messages.offset());
            if (header.schemaId() == SnapshotBeginDecoder.SCHEMA_ID &&
                header.templateId() == SnapshotBeginDecoder.TEMPLATE_ID)
            {
                return new SnapshotBeginDecoder()
                    .wrapAndApplyHeader(messages.buffer(), messages.offset(), header).digest();
            }
        }
        throw new CorruptionException("recording " + recorded.recordingId() + " has no engine records");
    }

    private static void require(final boolean isValid, final String error)
    {
        if (!isValid)
        {
            throw new CorruptionException(error);
        }
    }
}

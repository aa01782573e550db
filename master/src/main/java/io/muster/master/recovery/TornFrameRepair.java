package io.muster.master.recovery;

import io.aeron.archive.CatalogView;
import io.aeron.archive.checksum.Checksum;
import io.aeron.archive.client.AeronArchive;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.muster.master.recording.RecordingLayout;
import io.muster.node.error.ErrorCode;
import org.agrona.BitUtil;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.File;
import java.nio.MappedByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

import static io.aeron.protocol.DataHeaderFlyweight.HEADER_LENGTH;

/**
 * Ends the recordings that a kill or a power failure has left open, and removes their partly written frames. No
 * committed entry is lost, because an entry is committed only after its block is synced.
 * <p>
 * The archive would search for the end itself, but it refuses a torn frame, and also fails on sound ones: a padding of
 * several pages, or a frame at the end of one of its reads.
 */
public final class TornFrameRepair
{
    private static final int PAGE_BYTES = 4096;
    /** The archive writes at most this much at a time. */
    private static final int BLOCK_BYTES = 1 << 20;

    private final File archiveDir;
    private final Checksum checksum;
    private final Consumer<String> warnings;

    /**
     * @param checksum with which the archive records; null: none.
     * @param warnings receives an error code and a sentence for each removed frame.
     */
    public TornFrameRepair(final File archiveDir, final Checksum checksum, final Consumer<String> warnings)
    {
        this.archiveDir = archiveDir;
        this.checksum = checksum;
        this.warnings = warnings;
    }

    /** Repairs all recordings that were not stopped cleanly. No archive may use the directory during the call. */
    public void repair()
    {
        if (new File(archiveDir, RecordingLayout.CATALOG).exists())
        {
            final List<RecordingLayout> recordings = new ArrayList<>();
            CatalogView.listRecordings(archiveDir, RecordingLayout.listener(recordings::add));
            recordings.stream().filter((it) -> it.stopPosition() == AeronArchive.NULL_POSITION)
                .forEach((it) -> CatalogFile.setStopPosition(archiveDir, it.recordingId(), repair(it)));
        }
    }

    /** Returns the stop position. It is in the last file even if an earlier one is missing, so that a reader fails. */
    long repair(final RecordingLayout recording)
    {
        final String prefix = recording.recordingId() + "-";
        final long position = Stream.of(archiveDir.list((dir, name) -> name.matches(prefix + "\\d+\\.rec")))
            .mapToLong((name) -> Long.parseLong(name, prefix.length(), name.indexOf('.'), 10))
            .reduce(recording.startPosition(), Math::max);
        final File file = recording.fileOf(archiveDir, position);
        final int offset = (int)recording.fileOffset(position);
        return file.length() > 0 ? position - offset + repair(file, offset) : position;
    }

    /** Returns the end of the last frame that stays. */
    private int repair(final File file, final int firstOffset)
    {
        final MappedByteBuffer mapped = IoUtil.mapExistingFile(file, file.getName());
        try
        {
            final UnsafeBuffer bytes = new UnsafeBuffer(mapped);
            final int last = lastFrame(bytes, firstOffset);
            final int offset = firstTorn(bytes, firstOffset, last);
            final int end = Math.min(bytes.capacity(), last + alignedLength(bytes, last));
            if (end <= bytes.capacity() - HEADER_LENGTH && bytes.getInt(end) > 0)
            {
                refuseIfFrame(file, bytes, end);
                bytes.putInt(end, 0);
                mapped.force();
            }
            if (offset <= last)
            {
                bytes.setMemory(offset, end - offset, (byte)0);
                mapped.force();
                warnings.accept(ErrorCode.FRAME_TORN.code() + " the process was killed in the middle of a write;" +
                    " truncated " + file + " at " + offset);
                return offset;
            }
            return last + alignedLength(bytes, last);
        }
        finally
        {
            IoUtil.unmap(mapped);
        }
    }

    /** Only stray bytes may be dropped: committed entries can follow a real header, which has its own offset. */
    private static void refuseIfFrame(final File file, final UnsafeBuffer bytes, final int offset)
    {
        final int termOffset = bytes.getInt(offset + DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET);
        if ((offset - termOffset) % LogBufferDescriptor.TERM_MIN_LENGTH == 0)
        {
            throw ErrorCode.FILES_CORRUPT.exception(
                "the frame at " + offset + " of " + file + " has the impossible length " + bytes.getInt(offset));
        }
    }

    /** The archive writes and syncs one block at a time, so a torn frame and all frames after it are uncommitted. */
    private int firstTorn(final UnsafeBuffer bytes, final int firstOffset, final int last)
    {
        // Without a checksum a frame of zeros looks like a torn one, so only the last frame is checked.
        final int suspect = checksum == null ? last : last - BLOCK_BYTES;
        for (int offset = firstOffset; offset <= last; offset += Math.max(HEADER_LENGTH, alignedLength(bytes, offset)))
        {
            final int length = Math.min(bytes.capacity() - offset, alignedLength(bytes, offset));
            if (length > 0 && offset >= suspect && !isPadding(bytes, offset) && isTorn(bytes, offset, length))
            {
                return offset;
            }
        }
        return last + 1;
    }

    /** Only the header of a padding frame is written. */
    private static boolean isPadding(final UnsafeBuffer bytes, final int offset)
    {
        return (bytes.getShort(offset + HeaderFlyweight.TYPE_FIELD_OFFSET) & 0xFFFF) == HeaderFlyweight.HDR_TYPE_PAD;
    }

    private static int lastFrame(final UnsafeBuffer bytes, final int firstOffset)
    {
        int last = firstOffset;
        int offset = firstOffset;
        while (offset <= bytes.capacity() - HEADER_LENGTH && alignedLength(bytes, offset) > 0)
        {
            last = offset;
            offset += alignedLength(bytes, offset);
        }
        return last;
    }

    private static int alignedLength(final UnsafeBuffer bytes, final int offset)
    {
        final int length = bytes.getInt(offset);
        final int lengthMax = isPadding(bytes, offset) ? bytes.capacity() : Math.min(bytes.capacity(), BLOCK_BYTES);
        return length <= 0 || length > lengthMax ? 0 : BitUtil.align(length, HEADER_LENGTH);
    }

    private boolean isTorn(final UnsafeBuffer bytes, final int offset, final int length)
    {
        if (checksum != null && bytes.getInt(offset + DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET) ==
            checksum.compute(bytes.addressOffset(), offset + HEADER_LENGTH, length - HEADER_LENGTH))
        {
            return false;
        }
        final int end = offset + length;
        for (int page = BitUtil.align(offset + 1, PAGE_BYTES); page < end; page += PAGE_BYTES)
        {
            if (isEmpty(bytes, page, Math.min(end, page + PAGE_BYTES)))
            {
                return true;
            }
        }
        return false;
    }

    private static boolean isEmpty(final UnsafeBuffer bytes, final int from, final int to)
    {
        for (int at = from; at < to; at += Long.BYTES)
        {
            if (bytes.getLong(at) != 0)
            {
                return false;
            }
        }
        return true;
    }
}

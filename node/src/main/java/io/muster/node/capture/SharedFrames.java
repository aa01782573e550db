package io.muster.node.capture;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Arrays;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Collects frames for several players in one record of the capture, in which equal payloads are stored once. The record
 * refers to no other record, so a dropped record or a deleted file spoils no frame. Owned by the thread of its ring.
 */
public final class SharedFrames
{
    static final int USER_OFFSET = 8;
    static final int PAYLOAD_AT_OFFSET = 16;
    static final int PAYLOAD_LENGTH_OFFSET = 20;
    static final int HEAD_LENGTH_OFFSET = 22;
    static final int ENTRY_BYTES = 24;

    private static final int BYTES_MAX = 32 * 1024;
    /** Limits the comparisons for a payload. The frames of a room follow each other, so the latest payloads count. */
    private static final int RECENT_MAX = 8;

    private final int[] recentOffsets = new int[RECENT_MAX];
    private final int[] recentLengths = new int[RECENT_MAX];
    private final CaptureRing ring;
    private final byte[] bytes;
    private final UnsafeBuffer record;

    private int recordBytes;
    private int frameCount;
    private int payloadCount;

    public SharedFrames(final CaptureRing ring)
    {
        this.ring = ring;
        bytes = new byte[Math.max(0, Math.min(BYTES_MAX, ring.messageBytesMax()))];
        record = new UnsafeBuffer(bytes);
    }

    /**
     * Adds a frame, which {@link #flush} captures.
     *
     * @param headLength of the part before the payload.
     * @return false if the frame needs a record of its own.
     */
    public boolean add(
        final long connectionId,
        final long userId,
        final DirectBuffer frame,
        final int offset,
        final int length,
        final int headLength)
    {
        if (!ring.isEnabled() || length < headLength || ENTRY_BYTES + length > bytes.length)
        {
            return false;
        }
        if (recordBytes + ENTRY_BYTES + length > bytes.length)
        {
            flush();
        }

        // The time must precede the write. Afterwards another thread may capture frames of the same connection.
        ring.batchTimeNs();
        final int payloadLength = length - headLength;
        final int end = recordBytes + ENTRY_BYTES + headLength;
        frame.getBytes(offset, bytes, recordBytes + ENTRY_BYTES, length);
        final int payloadOffset = firstOffsetOf(end, payloadLength);
        record.putLong(recordBytes, connectionId, LITTLE_ENDIAN);
        record.putLong(recordBytes + USER_OFFSET, userId, LITTLE_ENDIAN);
        record.putInt(recordBytes + PAYLOAD_AT_OFFSET, payloadOffset, LITTLE_ENDIAN);
        record.putShort(recordBytes + PAYLOAD_LENGTH_OFFSET, (short)payloadLength, LITTLE_ENDIAN);
        record.putShort(recordBytes + HEAD_LENGTH_OFFSET, (short)headLength, LITTLE_ENDIAN);
        recordBytes = payloadOffset == end ? end + payloadLength : end;
        frameCount++;
        return true;
    }

    /** Captures the collected frames. To be called before anything else is written to the ring. */
    public void flush()
    {
        if (frameCount > 0)
        {
            ring.captureFrames(record, recordBytes, frameCount);
            recordBytes = 0;
            frameCount = 0;
            payloadCount = 0;
        }
    }

    private int firstOffsetOf(final int offset, final int length)
    {
        for (int i = payloadCount - 1; i >= Math.max(0, payloadCount - RECENT_MAX); i--)
        {
            final int earlier = recentOffsets[i % RECENT_MAX];
            if (recentLengths[i % RECENT_MAX] == length &&
                Arrays.equals(bytes, earlier, earlier + length, bytes, offset, offset + length))
            {
                return earlier;
            }
        }
        recentOffsets[payloadCount % RECENT_MAX] = offset;
        recentLengths[payloadCount++ % RECENT_MAX] = length;
        return offset;
    }
}

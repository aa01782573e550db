package io.muster.node.capture;

import io.muster.codecs.CaptureWay;
import io.muster.codecs.CapturedEncoder;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import static io.muster.node.capture.SharedFrames.ENTRY_BYTES;
import static io.muster.node.capture.SharedFrames.HEAD_LENGTH_OFFSET;
import static io.muster.node.capture.SharedFrames.PAYLOAD_AT_OFFSET;
import static io.muster.node.capture.SharedFrames.PAYLOAD_LENGTH_OFFSET;
import static io.muster.node.capture.SharedFrames.USER_OFFSET;
import static java.nio.ByteOrder.LITTLE_ENDIAN;

/** Turns a record of {@link SharedFrames} into the messages that its frames would have been, one at a time. */
final class SharedFramesReader
{
    /** The block {@code Captured} of the current frame, and then the frame. */
    final ExpandableArrayBuffer message = new ExpandableArrayBuffer();

    private final CapturedEncoder captured = new CapturedEncoder();
    private final UnsafeBuffer record = new UnsafeBuffer(0, 0);

    private int blockLength;
    private int next;

    /** Begins a record. @param offset of its block {@code Captured}. */
    void begin(final DirectBuffer buffer, final int offset, final int newBlockLength, final int length)
    {
        blockLength = newBlockLength;
        message.putBytes(0, buffer, offset, blockLength);
        record.wrap(buffer, offset + blockLength, length);
        next = 0;
    }

    boolean hasNext()
    {
        return next < record.capacity();
    }

    /** Puts the next frame into {@link #message}. Returns false, and skips the rest, if the record is malformed. */
    boolean next()
    {
        final int entry = next;
        next = record.capacity();
        if (record.capacity() - entry < ENTRY_BYTES)
        {
            return false;
        }
        final int payloadOffset = record.getInt(entry + PAYLOAD_AT_OFFSET, LITTLE_ENDIAN);
        final int payloadLength = Short.toUnsignedInt(record.getShort(entry + PAYLOAD_LENGTH_OFFSET, LITTLE_ENDIAN));
        final int headLength = Short.toUnsignedInt(record.getShort(entry + HEAD_LENGTH_OFFSET, LITTLE_ENDIAN));
        final int end = entry + ENTRY_BYTES + headLength;
        if (payloadOffset < 0 || payloadOffset > end ||
            Math.max(end, payloadOffset + payloadLength) > record.capacity())
        {
            return false;
        }

        message.putBytes(blockLength, record, entry + ENTRY_BYTES, headLength);
        message.putBytes(blockLength + headLength, record, payloadOffset, payloadLength);
        captured.wrap(message, 0).way(CaptureWay.TO_PLAYER).length(headLength + payloadLength)
            .peer(record.getLong(entry, LITTLE_ENDIAN)).userId(record.getLong(entry + USER_OFFSET, LITTLE_ENDIAN));
        next = payloadOffset == end ? end + payloadLength : end;
        return true;
    }
}

package io.muster.node.capture;

import io.muster.codecs.CaptureBatchEncoder;
import io.muster.codecs.CapturedEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeKind;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * The data that one write puts on the disk: a header, followed by the messages of all rings up to one moment. Large
 * amounts are split into several batches with an equal share of each ring, so that all threads advance in time alike.
 */
final class CaptureBatch
{
    /** Target size. One message may exceed it. */
    private static final int BYTES = CaptureFileReader.BATCH_BYTES_MAX - CaptureRing.MESSAGE_BYTES_MAX;
    private static final int HEADER_BYTES = MessageHeaderEncoder.ENCODED_LENGTH + CaptureBatchEncoder.BLOCK_LENGTH;

    private final CaptureBatchEncoder encoder = new CaptureBatchEncoder();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final CRC32C crc = new CRC32C();
    private final ByteBuffer headerBytes = BufferUtil.allocateDirectAligned(HEADER_BYTES, Long.BYTES);
    private final Capture capture;
    private CaptureRing[] rings = {};
    private ByteBuffer[] parts = {headerBytes};
    private int length;
    private int messages;

    CaptureBatch(final Capture capture, final NodeKind kind, final int nodeId, final long startMs)
    {
        this.capture = capture;
        encoder.wrapAndApplyHeader(new UnsafeBuffer(headerBytes), 0, header)
            .nodeId(nodeId)
            .startMs(startMs)
            .capturedBlockLength(CapturedEncoder.BLOCK_LENGTH)
            .nodeKind(kind);
    }

    /** Determines the messages that each ring has now. All earlier messages must have been taken. */
    void scan()
    {
        final CaptureRing[] now = capture.rings();
        if (rings != now)
        {
            rings = now;
            parts = Stream.concat(
                Stream.of(headerBytes), Arrays.stream(rings).map(CaptureRing::regions).flatMap(Arrays::stream))
                .toArray(ByteBuffer[]::new);
        }
        for (final CaptureRing ring : rings)
        {
            ring.scan();
        }
    }

    /** Fills the next batch. @return false if no messages are left. */
    boolean fill()
    {
        long left = 0;
        for (final CaptureRing ring : rings)
        {
            left += ring.available();
        }
        final long batches = left / BYTES + 1;
        length = HEADER_BYTES;
        messages = 0;
        for (final CaptureRing ring : rings)
        {
            messages += ring.take((int)Math.min(ring.available() / batches + 1, Math.max(0, BYTES - length)));
            length += ring.regions()[0].remaining() + ring.regions()[1].remaining();
        }
        return messages > 0;
    }

    /**
     * Completes the header.
     *
     * @return the parts of the batch; the data is between position and limit of each.
     */
    ByteBuffer[] finish(final long batchSeq, final long dropped)
    {
        encoder.batchSeq(batchSeq).dropped(dropped);
        crc.reset();
        headerBytes.limit(HEADER_BYTES)
            .position(encoder.offset() + CaptureBatchEncoder.checksumEncodingOffset() + Integer.BYTES);
        for (final ByteBuffer part : parts)
        {
            final int begin = part.position();
            crc.update(part);
            part.position(begin);
        }
        headerBytes.position(0);
        encoder.checksum((int)crc.getValue());
        return parts;
    }

    /** Returns the space of the written messages to the rings. */
    void release()
    {
        for (final CaptureRing ring : rings)
        {
            ring.release();
        }
    }

    /** True if a ring has received so much since the last scan that it may soon be full. */
    boolean isRingFilling()
    {
        for (final CaptureRing ring : rings)
        {
            if (ring.scan() > ring.capacity() / 4)
            {
                return true;
            }
        }
        return false;
    }

    /** Returns the length in bytes, header included. */
    int length()
    {
        return length;
    }

    int messages()
    {
        return messages;
    }
}

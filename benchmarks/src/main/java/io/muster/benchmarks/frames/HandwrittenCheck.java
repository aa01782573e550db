package io.muster.benchmarks.frames;

import io.muster.codecs.GivenNameStringEncoder;
import io.muster.codecs.InputBytesEncoder;
import io.muster.codecs.InputDecoder;
import io.muster.codecs.JoinBytesEncoder;
import io.muster.codecs.JoinDecoder;
import io.muster.codecs.LoginDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.OutputAckDecoder;
import org.agrona.DirectBuffer;

import java.nio.ByteOrder;

/**
 * The reference for the generated check: four messages of players, checked by hand. It accepts the same frames of these
 * messages, in every version, but names no reason for a refusal.
 */
final class HandwrittenCheck
{
    private static final int HEADER_BYTES = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int NO_DATA = -1;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    /** True if the buffer contains exactly one Input, OutputAck, Join or Login. */
    boolean accepts(final DirectBuffer frame)
    {
        if (frame.capacity() < HEADER_BYTES || header.wrap(frame, 0).schemaId() != MessageHeaderDecoder.SCHEMA_ID)
        {
            return false;
        }
        final boolean isEarly = header.version() < 2;
        return switch (header.templateId())
        {
            case InputDecoder.TEMPLATE_ID -> isWhole(frame,
                isEarly ? InputDecoder.ackedStateSeqEncodingOffset() : InputDecoder.BLOCK_LENGTH,
                InputBytesEncoder.lengthMaxValue());
            case OutputAckDecoder.TEMPLATE_ID -> isWhole(frame,
                isEarly ? OutputAckDecoder.ackedStateSeqEncodingOffset() :
                header.version() < OutputAckDecoder.ackedTickSinceVersion() ?
                OutputAckDecoder.ackedTickEncodingOffset() : OutputAckDecoder.BLOCK_LENGTH, NO_DATA);
            case JoinDecoder.TEMPLATE_ID ->
                isWhole(frame, JoinDecoder.BLOCK_LENGTH, isEarly ? NO_DATA : JoinBytesEncoder.lengthMaxValue());
            case LoginDecoder.TEMPLATE_ID ->
                isWhole(frame, LoginDecoder.BLOCK_LENGTH, GivenNameStringEncoder.lengthMaxValue());
            default -> false;
        };
    }

    private boolean isWhole(final DirectBuffer frame, final int blockLength, final int dataBytesMax)
    {
        final boolean isLater = header.version() > MessageHeaderDecoder.SCHEMA_VERSION;
        if (isLater ? header.blockLength() < blockLength : header.blockLength() != blockLength)
        {
            return false;
        }
        int end = HEADER_BYTES + header.blockLength();
        if (dataBytesMax != NO_DATA)
        {
            final int dataBytes = end + Short.BYTES > frame.capacity() ?
                Integer.MAX_VALUE : frame.getShort(end, ByteOrder.LITTLE_ENDIAN) & 0xFFFF;
            if (dataBytes > dataBytesMax)
            {
                return false;
            }
            end += Short.BYTES + dataBytes;
        }
        return isLater ? end <= frame.capacity() : end == frame.capacity();
    }
}

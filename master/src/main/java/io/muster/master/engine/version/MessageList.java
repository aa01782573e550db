package io.muster.master.engine.version;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.FrameSchema;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import java.nio.ByteOrder;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/** A copy of stored messages, each after its length. Applying a message may read other stored bytes. */
final class MessageList
{
    final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    final MessageHeaderDecoder header = new MessageHeaderDecoder();

    /** Of the present message. */
    int offset;

    private int length;
    private int end;

    /** Copies a whole buffer, and stands before its first message. */
    MessageList read(final DirectBuffer stored)
    {
        length = stored.capacity();
        buffer.putBytes(0, stored, 0, length);
        return rewind();
    }

    MessageList rewind()
    {
        end = 0;
        return this;
    }

    /** True if the list consists of whole messages. The other methods require that. */
    boolean isWellFormed()
    {
        boolean isWellFormed = true;
        while (isWellFormed && end + Short.BYTES <= length && next())
        {
            isWellFormed = end <= length && FRAMES.check(Flow.ANY, buffer, offset, end - offset) == RefusalCode.NONE;
        }
        isWellFormed &= end == length;
        rewind();
        return isWellFormed;
    }

    /** Advances to the next message. Returns false at the end. */
    boolean next()
    {
        final boolean hasNext = end < length;
        if (hasNext)
        {
            offset = end + Short.BYTES;
            end = offset + Short.toUnsignedInt(buffer.getShort(end, ByteOrder.LITTLE_ENDIAN));
        }
        return hasNext;
    }

    int templateId()
    {
        return FrameSchema.templateId(buffer, offset);
    }
}

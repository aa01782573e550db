package io.muster.codecs.match;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.TicketAttributesDecoder;
import io.muster.codecs.frame.Flow;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * Divides the message {@code TicketAttributes} of a player into its join data and its attributes, so that an offer of a
 * seat carries each byte once. Allocates nothing.
 */
public final class TicketContents
{
    private static final Flow ATTRIBUTES = Flow.of("player>match");

    private final TicketAttributesDecoder decoder = new TicketAttributesDecoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final byte[] copy = new byte[PlayerAttributes.BYTES_MAX];
    private final UnsafeBuffer attributes = new UnsafeBuffer(copy, 0, 0);
    private final UnsafeBuffer joinData = new UnsafeBuffer(copy, 0, 0);

    /** Reads a whole buffer. Both results are empty if the buffer has no valid message. */
    public void read(final DirectBuffer message)
    {
        attributes.wrap(copy, 0, 0);
        joinData.wrap(copy, 0, 0);
        if (message.capacity() > copy.length ||
            FRAMES.check(ATTRIBUTES, message, 0, message.capacity()) != RefusalCode.NONE)
        {
            return;
        }
        final TicketAttributesDecoder.AttributesDecoder group =
            decoder.wrapAndApplyHeader(message, 0, header).attributes();
        while (group.hasNext())
        {
            group.next().sbeSkip();
        }
        final int end = decoder.limit();
        message.getBytes(0, copy, 0, end);
        if (header.version() < TicketAttributesDecoder.joinDataSinceVersion())
        {
            attributes.wrap(copy, 0, end);
            return;
        }
        decoder.wrapJoinData(joinData);
        attributes.wrap(copy, 0, end + TicketAttributesDecoder.joinDataHeaderLength());
        attributes.putShort(end, (short)0);
    }

    /** Returns the message with empty join data. */
    public DirectBuffer attributes()
    {
        return attributes;
    }

    /** Returns a view of the join data in the buffer that was read. */
    public DirectBuffer joinData()
    {
        return joinData;
    }
}

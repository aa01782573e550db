package io.muster.codecs.player;

import io.muster.codecs.RefusalCode;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** A request, query, call or write of {@link Messages}, with the reply {@code R}. Only the SDK calls these methods. */
public interface PlayerRequest<R>
{
    /** @param unknownAfter the code after which the request may have had its effect, or null. */
    record Declaration(int templateId, int replyTemplateId, RetryRule retry, RefusalCode unknownAfter)
    {
    }

    Declaration declaration();

    /**
     * Writes the message into a buffer of zeros, and returns its length. Only a write has a writer and a number.
     *
     * @throws IllegalArgumentException for a value beyond its limit.
     */
    int encode(MutableDirectBuffer buffer, long writer, long number);

    R decodeReply(DirectBuffer frame);
}

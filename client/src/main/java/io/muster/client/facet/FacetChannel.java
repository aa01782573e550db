package io.muster.client.facet;

import io.muster.codecs.player.PlayerRequest;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/**
 * The connection of a facet: messages, requests and queries. The channel writes the number into the first field of a
 * request or query, and sends it again after a lost connection. A refusal goes to the player's listener with that
 * number.
 */
public interface FacetChannel extends MessageChannel
{
    /**
     * Sends a request, which the master applies once.
     *
     * @return its number, or 0 if eight have no reply yet or the player is not logged in.
     */
    long request(DirectBuffer message, int length);

    /** Encodes a request, and sends it like {@link #request(DirectBuffer, int)}. */
    default long request(final PlayerRequest<?> request)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        return request(buffer, request.encode(buffer, 0, 0));
    }

    /**
     * Sends a request that lets the master choose an instance. If that instance locks, fills or ends before its game
     * has answered, the request is made again a few times. The listener sees only the first number and the last reply.
     */
    long requestAnyInstance(DirectBuffer message, int length);

    /** False if the session node of this connection is too old to know a message. */
    boolean isKnown(int templateId);

    /**
     * Sends a query, which changes nothing.
     *
     * @return its number, or 0 if another one is pending or the player is not logged in.
     */
    long query(DirectBuffer message, int length);

    /** Like {@link #acceptEvent}, and completes the request. A {@code requestSeq} of 0 completes none. */
    boolean acceptReply(long eventSeq, long requestSeq);

    /** Completes the pending query. Returns false for the result of another query, which the caller must drop. */
    boolean acceptResult(long queryId);
}

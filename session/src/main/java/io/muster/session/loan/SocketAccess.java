package io.muster.session.loan;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.MessageHandler;

/**
 * The reads and writes of one worker on lent connections. A result of false ends the loan, and the connection keeps all
 * bytes that the event loop has yet to handle or to write.
 *
 * @param <C> a connection.
 */
public interface SocketAccess<C>
{
    /** As {@link io.muster.node.play.LentSocket#preload}. The connection is not locked, and may be closed. */
    default long preload(final C connection)
    {
        return 0;
    }

    /** Passes the checked inputs and acknowledgements for an instance to a handler. */
    boolean read(C connection, long instanceId, MessageHandler frames, long nowNs);

    /** Adds a frame to the next write. Returns false, without the frame, if earlier frames have filled the socket. */
    boolean append(C connection, DirectBuffer frame, int length);

    /** Writes the appended frames. */
    boolean write(C connection);

    /** Ends the reads or the writes of one instance. */
    void endBatch();

    /** Tells the event loop that the worker has ended a loan. */
    void onGivenBack(C connection);
}

package io.muster.world.stream;

import java.io.IOException;
import java.util.List;

/** A receiver of the stream. One thread owns a sink. */
interface EventSink extends AutoCloseable
{
    /** Returns the name of the sink's queue, such as {@code webhook}. */
    String name();

    /** Returns the destination for an operator, without a secret. Thread-safe. */
    String target();

    /**
     * Delivers the first events, each a line of JSON, and returns when the receiver has them for good. Events with the
     * same key arrive in their order. Blocks for a bounded time.
     *
     * @return the number of delivered events, at least 1.
     * @throws IOException if some events may be missing. The same events then come again.
     */
    int send(List<String> events) throws IOException;

    /** Notes that another node may ship the stream before the next call. */
    default void pause()
    {
    }

    @Override
    default void close()
    {
    }
}

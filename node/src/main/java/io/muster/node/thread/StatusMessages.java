package io.muster.node.thread;

import org.agrona.collections.Hashing;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Selects the status messages of a receiving socket that are worth sending. Aeron repeats the last status message of
 * every stream five times a second, and each wakes the sending process.
 * <p>
 * A repeat replaces a lost message, and prevents the sender's timeout of five seconds. So the first repeats are sent,
 * and then one in three.
 */
final class StatusMessages
{
    private static final int REPEATS = 3;
    private static final int IDLE_RATIO = 3;

    /** The driver does not report the end of a stream to its socket. At this number all streams are forgotten. */
    private static final int STREAMS_MAX = 1_024;

    private final Long2ObjectHashMap<LastMessage> lastByStream = new Long2ObjectHashMap<>();

    /** True if a status message without flags must be sent. */
    boolean isNeeded(
        final int sessionId, final int streamId, final int termId, final int termOffset, final int windowBytes)
    {
        final LastMessage last = lastOf(Hashing.compoundKey(sessionId, streamId));
        final long position = Hashing.compoundKey(termId, termOffset);
        last.repeated = position == last.position && windowBytes == last.windowBytes ? last.repeated + 1 : 1;
        last.position = position;
        last.windowBytes = windowBytes;
        return last.repeated <= REPEATS || last.repeated % IDLE_RATIO == 0;
    }

    private LastMessage lastOf(final long stream)
    {
        if (lastByStream.size() == STREAMS_MAX)
        {
            lastByStream.clear();
        }
        return lastByStream.computeIfAbsent(stream, (final long ignored) -> new LastMessage());
    }

    private static final class LastMessage
    {
        private long position;
        private int windowBytes;
        private long repeated;
    }
}

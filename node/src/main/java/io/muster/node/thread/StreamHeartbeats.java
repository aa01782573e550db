package io.muster.node.thread;

import io.aeron.protocol.DataHeaderFlyweight;

import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;

/**
 * Selects the heartbeats of one stream that are worth sending at once. Aeron sends ten a second on every idle stream,
 * and each wakes the receiving process.
 * <p>
 * A heartbeat shows a receiver that it has missed the last message, makes a restarted receiver ask for the stream, and
 * prevents a timeout of ten seconds. So all heartbeats are sent shortly after a message, and while the receiver's
 * status messages are missing. Otherwise the latest one is held until the next second begins.
 */
final class StreamHeartbeats
{
    /** Heartbeats that are sent after a message, and after a silence of the receiver. */
    private static final int REPEATS = 3;
    /** A receiver sends a status message every second. */
    private static final long UNANSWERED_NS_MAX = TimeUnit.MILLISECONDS.toNanos(1_300);

    private final ByteBuffer held = ByteBuffer.allocate(DataHeaderFlyweight.HEADER_LENGTH);

    private boolean isHeld;
    private int termId;
    private int termOffset;
    private long repeated;
    private long answeredNs;

    StreamHeartbeats(final long nowNs)
    {
        answeredNs = nowNs;
    }

    /** True if a heartbeat is held instead of being sent now. One with further flags ends the stream, and is not. */
    boolean hold(final DataHeaderFlyweight frame, final long nowNs)
    {
        final boolean isNews = frame.termId() != termId || frame.termOffset() != termOffset || isUnanswered(nowNs) ||
            frame.flags() != DataHeaderFlyweight.BEGIN_AND_END_FLAGS;
        repeated = isNews ? 1 : repeated + 1;
        termId = frame.termId();
        termOffset = frame.termOffset();
        isHeld = repeated > REPEATS;
        frame.getBytes(0, held.array());
        return isHeld;
    }

    boolean isUnanswered(final long nowNs)
    {
        return nowNs - answeredNs > UNANSWERED_NS_MAX;
    }

    void onStatusMessage(final long nowNs)
    {
        answeredNs = nowNs;
    }

    /** Returns the heartbeat that is held, once, or null. */
    ByteBuffer takeHeld()
    {
        final boolean wasHeld = isHeld;
        isHeld = false;
        return wasHeld ? held.clear() : null;
    }
}

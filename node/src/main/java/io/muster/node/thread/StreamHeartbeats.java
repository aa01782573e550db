package io.muster.node.thread;

/**
 * Selects the heartbeats of one stream that are worth sending. Aeron sends ten a second on every idle stream, and each
 * wakes the receiving process.
 * <p>
 * A heartbeat shows a receiver that it has missed the last message, makes a restarted receiver ask for the stream, and
 * prevents a timeout of ten seconds. So all heartbeats are sent shortly after a message, and while the receiver's
 * status messages are missing. Otherwise one in ten is sent.
 */
final class StreamHeartbeats
{
    /** Heartbeats that are sent after a message, and after a silence of the receiver. */
    private static final int REPEATS = 3;

    /** A receiver sends a status message for every six heartbeats, or up to eight if its timer is late. */
    private static final int UNANSWERED_MAX = 9;

    private static final int IDLE_RATIO = 10;

    private int termId;
    private int termOffset;
    private long repeated;
    private long unanswered;

    /** True if the heartbeat at a position of the stream must be sent. */
    boolean isNeeded(final int newTermId, final int newTermOffset)
    {
        unanswered++;
        final boolean isNews = newTermId != termId || newTermOffset != termOffset || unanswered > UNANSWERED_MAX;
        repeated = isNews ? 1 : repeated + 1;
        termId = newTermId;
        termOffset = newTermOffset;
        return repeated <= REPEATS || repeated % IDLE_RATIO == 0;
    }

    void onStatusMessage()
    {
        unanswered = 0;
    }
}

package io.muster.node.thread;

import io.aeron.driver.media.ImageConnection;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Selects the status messages of a receiving socket that are worth sending at once. Aeron sends one on every stream
 * five times a second, and each wakes the sending process.
 * <p>
 * A status message lets the sender continue, replaces a lost one, and prevents the sender's timeout of five seconds. So
 * one that opens the window noticeably is sent three times. A stream with traffic gets all of them, and so does a
 * sender that misses them, because it then sends all its heartbeats. Otherwise the latest one is held until the next
 * second begins.
 */
final class StatusMessages
{
    /** Sends a status message without flags. */
    interface StatusSender
    {
        void send(ImageConnection[] senders, int sessionId, int streamId, int termId, int termOffset, int windowBytes);
    }

    private static final int REPEATS = 3;
    /** An idle node sends two heartbeats of its link in a second. */
    private static final int UNANSWERED_PACKETS_MAX = 2;
    /** The position may advance by this part of the window before the sender has to know. */
    private static final int WINDOW_PARTS = 8;
    /** The driver does not report the end of a stream to its socket. At this number all streams are forgotten. */
    private static final int STREAMS_MAX = 1_024;

    private final Long2ObjectHashMap<LastMessage> lastByStream = new Long2ObjectHashMap<>();
    private final StatusSender sender;

    StatusMessages(final StatusSender sender)
    {
        this.sender = sender;
    }

    /** Sends or holds a status message without flags. */
    void offer(
        final ImageConnection[] senders,
        final int sessionId,
        final int streamId,
        final int termId,
        final int termOffset,
        final int windowBytes)
    {
        final LastMessage last = lastOf(sessionId, streamId);
        final boolean isNews = termId != last.termId || windowBytes != last.windowBytes ||
            termOffset - last.sentOffset > windowBytes / WINDOW_PARTS;
        last.repeated = isNews ? 1 : last.repeated + 1;
        last.heldFor = senders;
        last.termId = termId;
        last.termOffset = termOffset;
        last.windowBytes = windowBytes;
        if (last.repeated <= REPEATS || last.packets > UNANSWERED_PACKETS_MAX)
        {
            send(last);
        }
    }

    private LastMessage lastOf(final int sessionId, final int streamId)
    {
        LastMessage last = lastByStream.get(Hashing.compoundKey(sessionId, streamId));
        if (last == null)
        {
            if (lastByStream.size() == STREAMS_MAX)
            {
                lastByStream.clear();
            }
            last = new LastMessage(sessionId, streamId);
            lastByStream.put(Hashing.compoundKey(sessionId, streamId), last);
        }
        return last;
    }

    /** Counts a message or a heartbeat of a stream. */
    void onPacket(final int sessionId, final int streamId)
    {
        final LastMessage last = lastByStream.get(Hashing.compoundKey(sessionId, streamId));
        if (last != null)
        {
            last.packets++;
        }
    }

    /** Drops what is held for a stream that begins again or ends. Its next status messages are sent at once. */
    void forget(final int sessionId, final int streamId)
    {
        lastByStream.remove(Hashing.compoundKey(sessionId, streamId));
    }

    void sendHeld()
    {
        for (final LastMessage last : lastByStream.values())
        {
            if (last.heldFor != null)
            {
                send(last);
            }
        }
    }

    private void send(final LastMessage last)
    {
        sender.send(last.heldFor, last.sessionId, last.streamId, last.termId, last.termOffset, last.windowBytes);
        last.heldFor = null;
        last.sentOffset = last.termOffset;
        last.packets = 0;
    }

    private static final class LastMessage
    {
        private final int sessionId;
        private final int streamId;

        /** Null once the message is sent. */
        private ImageConnection[] heldFor;
        private int termId;
        private int termOffset;
        private int windowBytes;
        private int sentOffset;
        private long repeated;
        private long packets;

        private LastMessage(final int sessionId, final int streamId)
        {
            this.sessionId = sessionId;
            this.streamId = streamId;
        }
    }
}

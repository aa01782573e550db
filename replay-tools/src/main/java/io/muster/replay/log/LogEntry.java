package io.muster.replay.log;

import io.aeron.cluster.codecs.ClusterActionRequestDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventDecoder;
import io.aeron.cluster.codecs.SessionCloseEventDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionOpenEventDecoder;
import io.aeron.cluster.codecs.TimerEventDecoder;
import io.muster.master.engine.Engine;
import org.agrona.DirectBuffer;

/** An entry of the log; the object is reused for the next one. */
public final class LogEntry
{
    private static final int UNKNOWN = -1;
    private static final int SESSION_HEADER_BYTES =
        MessageHeaderDecoder.ENCODED_LENGTH + SessionMessageHeaderDecoder.BLOCK_LENGTH;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SessionMessageHeaderDecoder session = new SessionMessageHeaderDecoder();
    private final TimerEventDecoder timer = new TimerEventDecoder();
    private final SessionOpenEventDecoder sessionOpen = new SessionOpenEventDecoder();
    private final SessionCloseEventDecoder sessionClose = new SessionCloseEventDecoder();
    private final ClusterActionRequestDecoder action = new ClusterActionRequestDecoder();
    private final NewLeadershipTermEventDecoder term = new NewLeadershipTermEventDecoder();

    private LogEntryKind kind = LogEntryKind.OTHER;
    private long position;
    private long termId = -1;
    private long timestampMs;
    private long sessionId;
    private int leaderId = UNKNOWN;
    private DirectBuffer buffer;
    private int offset;
    private int length;
    private String description = "";

    /** @return false if the bytes are no complete entry of Aeron Cluster. */
    boolean wrap(final DirectBuffer source, final int sourceOffset, final int sourceLength, final long endPosition)
    {
        position = endPosition;
        sessionId = 0;
        description = "";
        buffer = source;
        offset = sourceOffset;
        length = sourceLength;
        if (sourceLength < MessageHeaderDecoder.ENCODED_LENGTH)
        {
            return false;
        }
        header.wrap(source, sourceOffset);
        if (header.schemaId() != MessageHeaderDecoder.SCHEMA_ID ||
            sourceLength < MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength())
        {
            return false;
        }
        switch (header.templateId())
        {
            case SessionMessageHeaderDecoder.TEMPLATE_ID -> onBatch(sourceOffset);
            case TimerEventDecoder.TEMPLATE_ID -> onTimer(sourceOffset);
            case NewLeadershipTermEventDecoder.TEMPLATE_ID -> onTerm(sourceOffset);
            case SessionOpenEventDecoder.TEMPLATE_ID -> onOpen(sourceOffset);
            case SessionCloseEventDecoder.TEMPLATE_ID -> onClose(sourceOffset);
            case ClusterActionRequestDecoder.TEMPLATE_ID -> onAction(sourceOffset);
            default -> kind = LogEntryKind.OTHER;
        }
        return true;
    }

    private void onBatch(final int at)
    {
        session.wrapAndApplyHeader(buffer, at, header);
        kind = LogEntryKind.BATCH;
        set(session.leadershipTermId(), session.timestamp());
        sessionId = session.clusterSessionId();
        offset = at + SESSION_HEADER_BYTES;
        length -= SESSION_HEADER_BYTES;
    }

    private void onTimer(final int at)
    {
        timer.wrapAndApplyHeader(buffer, at, header);
        kind = timer.correlationId() == Engine.TICK_TIMER_ID ? LogEntryKind.TICK : LogEntryKind.OTHER;
        set(timer.leadershipTermId(), timer.timestamp());
    }

    private void onTerm(final int at)
    {
        term.wrapAndApplyHeader(buffer, at, header);
        kind = LogEntryKind.TERM;
        set(term.leadershipTermId(), term.timestamp());
        leaderId = term.leaderMemberId();
        description = "leader " + leaderId + ", begins at " + term.termBaseLogPosition();
    }

    private void onOpen(final int at)
    {
        sessionOpen.wrapAndApplyHeader(buffer, at, header);
        kind = LogEntryKind.SESSION_OPEN;
        set(sessionOpen.leadershipTermId(), sessionOpen.timestamp());
        sessionId = sessionOpen.clusterSessionId();
        description = "response channel " + sessionOpen.responseChannel();
    }

    private void onClose(final int at)
    {
        sessionClose.wrapAndApplyHeader(buffer, at, header);
        kind = LogEntryKind.SESSION_CLOSE;
        set(sessionClose.leadershipTermId(), sessionClose.timestamp());
        sessionId = sessionClose.clusterSessionId();
        description = String.valueOf(sessionClose.closeReason());
    }

    private void onAction(final int at)
    {
        action.wrapAndApplyHeader(buffer, at, header);
        kind = LogEntryKind.ACTION;
        set(action.leadershipTermId(), action.timestamp());
        description = String.valueOf(action.action());
    }

    private void set(final long newTermId, final long newTimestampMs)
    {
        leaderId = newTermId == termId ? leaderId : UNKNOWN;
        termId = newTermId;
        timestampMs = newTimestampMs;
    }

    public LogEntryKind kind()
    {
        return kind;
    }

    /** Log position after this entry, which also numbers its events. */
    public long position()
    {
        return position;
    }

    /** Leadership term. */
    public long termId()
    {
        return termId;
    }

    /** Time by the leader's clock, in milliseconds since 1970. */
    public long timestampMs()
    {
        return timestampMs;
    }

    /** Cluster session of the node, or 0. */
    public long sessionId()
    {
        return sessionId;
    }

    /** The member that led when this was recorded, or -1 if no entry read so far names it. */
    public int leaderId()
    {
        return leaderId;
    }

    /** Buffer of the message that a node sent, valid until the next entry. */
    public DirectBuffer buffer()
    {
        return buffer;
    }

    /** Offset of the message, which begins with its header. */
    public int offset()
    {
        return offset;
    }

    /** Length of the message in bytes. */
    public int length()
    {
        return length;
    }

    /** Describes an entry that is not a batch. */
    public String description()
    {
        return description;
    }
}

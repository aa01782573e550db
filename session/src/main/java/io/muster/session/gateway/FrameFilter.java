package io.muster.session.gateway;

import io.muster.codecs.RefusalCode;
import io.muster.session.frame.FrameCheck;
import io.muster.session.frame.FrameKind;
import io.muster.session.frame.PlayFrames;
import io.muster.session.limit.ConnectionLimits;
import io.muster.session.limit.LimitSettings;
import io.muster.session.ring.InboundRing;
import io.netty.buffer.ByteBuf;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Arrays;

import static io.muster.codecs.RefusalCode.NONE;
import static io.muster.codecs.RefusalCode.RATE_LIMITED;
import static io.muster.session.ring.InboundRing.FRAME_OFFSET;
import static java.nio.charset.StandardCharsets.US_ASCII;

/**
 * Checks the messages of players and their rates, and forwards them to the agent. Replies to heartbeats, and closes
 * connections that are idle or miss a deadline.
 * <p>
 * All bytes and frames are charged before anything else is done with them. A connection above one of these two limits
 * is read more slowly, so that TCP applies back-pressure to the sender. A malformed frame, or one above the rate limit
 * of its kind, is refused and dropped. A player with too many malformed frames is disconnected. Owned by one event
 * loop's thread; allocates nothing.
 */
final class FrameFilter
{
    /** The sentence for SCHEMA_FOREIGN, a code that the clients of all releases know and after which none retries. */
    private static final DirectBuffer OUTDATED = new UnsafeBuffer(
        "This client is too old for the server; update it to an SDK of Muster 0.5 or later".getBytes(US_ASCII));

    private final NanoClock clock;
    private final GatewaySettings settings;
    private final LimitSettings limits;
    private final FrameAdmission admission;
    private final FrameCheck check;
    private final GatewayCounters counters;
    private final ConnectionWriter writer;
    private final InboundRing inbound;
    private final MutableDirectBuffer frame;

    FrameFilter(
        final NanoClock clock,
        final GatewaySettings settings,
        final ConnectionLimits connections,
        final GatewayCounters counters,
        final ConnectionWriter writer,
        final InboundRing inbound)
    {
        this.clock = clock;
        this.settings = settings;
        limits = settings.limits;
        admission = new FrameAdmission(settings, connections);
        check = admission.check;
        this.counters = counters;
        this.writer = writer;
        this.inbound = inbound;
        frame = admission.frame;
    }

    /** Starts the timeout of the handshakes. */
    void awaitHandshake(final Connection connection)
    {
        connection.deadlineNs = clock.nanoTime() + settings.handshakeMaxNs;
        connection.bytesFullNs = clock.nanoTime();
    }

    /** Fills the token buckets of a new connection. */
    void open(final Connection connection)
    {
        Arrays.fill(connection.fullNs, clock.nanoTime());
        connection.badFramesFullNs = clock.nanoTime();
        connection.allFramesFullNs = clock.nanoTime();
        connection.repeatsUntilNs = clock.nanoTime();
    }

    /** Charges the bytes of a read. Any byte shows that the player is connected. */
    void onRead(final Connection connection, final int bytes)
    {
        admission.chargeRead(connection, bytes, clock.nanoTime());
        pauseIfDue(connection);
    }

    /** Charges a frame of any kind, such as a ping or a fragment of a message. */
    void onFrame(final Connection connection)
    {
        admission.chargeFrame(connection, clock.nanoTime());
        pauseIfDue(connection);
    }

    /** Receives a complete message of a player within the length limit. @param mask of WebSocket, big endian. */
    void onMessage(final Connection connection, final ByteBuf in, final int index, final int length, final int mask)
    {
        in.getBytes(index, admission.frameBytes, FRAME_OFFSET, length);
        admission.unmask(length, mask);
        if (connection.datagrams == null || connection.datagrams.onRead(frame, FRAME_OFFSET, length))
        {
            filter(connection, length);
        }
    }

    /** Charges a datagram. Returns false if it must be dropped. */
    boolean admitDatagram(final Connection connection, final int bytes)
    {
        return !connection.isClosing && !connection.isClosed &&
            admission.admitDatagram(connection, bytes, clock.nanoTime());
    }

    /** Receives a new message from a datagram, which is shorter than any limit of frames. */
    void onDatagramMessage(final Connection connection, final DirectBuffer buffer, final int offset, final int length)
    {
        onFrame(connection);
        buffer.getBytes(offset, admission.frameBytes, FRAME_OFFSET, length);
        filter(connection, length);
    }

    private void filter(final Connection connection, final int length)
    {
        counters.framesReceived.increment();

        if (admission.isOutdated(length))
        {
            connection.onRefused(frame, FRAME_OFFSET, length);
            writer.close(connection, RefusalCode.SCHEMA_FOREIGN, OUTDATED);
            return;
        }

        final RefusalCode code = admission.admit(connection, length, clock.nanoTime());
        if (code == NONE)
        {
            forward(connection, length);
            return;
        }
        connection.onRefused(frame, FRAME_OFFSET, length);
        if (code == RATE_LIMITED)
        {
            refuse(connection, code);
        }
        else
        {
            refuseBad(connection, code);
        }
    }

    private void forward(final Connection connection, final int length)
    {
        connection.onReceived(frame, FRAME_OFFSET, length);
        if (check.kind() == FrameKind.HEARTBEAT)
        {
            connection.onAccepted();
            replyToHeartbeat(connection);
        }
        else if (inbound.frame(connection.id, frame, length))
        {
            connection.onAccepted();
            connection.inputSeq = PlayFrames.inputSeqOr(connection.inputSeq, frame, FRAME_OFFSET);
        }
        else
        {
            counters.inboundFull.increment();
            refuse(connection, RATE_LIMITED);
        }
    }

    /**
     * Closes a connection that is idle, late, or above its share of memory. Otherwise resumes a paused one, and sends a
     * heartbeat that is due.
     */
    void sweep(final Connection connection)
    {
        final long nowNs = clock.nanoTime();
        if (connection.isClosing || !connection.isOpen)
        {
            if (nowNs - connection.deadlineNs > 0 || connection.isTooSlow() || connection.isIncompleteTooLarge())
            {
                connection.channel.close();
            }
            return;
        }
        if (connection.isIncompleteTooLarge())
        {
            writer.close(connection, RefusalCode.FRAME_TOO_LARGE);
            return;
        }
        writer.closeIfTooSlow(connection);
        if (!connection.isPaused && nowNs - connection.receivedNs > settings.silenceMaxNs)
        {
            // A loop that is behind may have left the player's bytes in the socket. It reads before the next sweep.
            if (connection.isOverdue)
            {
                writer.close(connection, RefusalCode.HEARTBEAT_MISSED);
            }
            connection.isOverdue = true;
            return;
        }
        if (connection.isPaused && isReadDue(connection))
        {
            connection.pause(false);
            connection.receivedNs = nowNs; // Nothing was read during the pause.
        }
        if (Math.min(nowNs - connection.receivedNs, nowNs - connection.pingedNs) > settings.heartbeatIntervalNs)
        {
            connection.ping(nowNs);
        }
        final boolean isSilent = nowNs - connection.sentNs > settings.heartbeatIntervalNs;
        if ((isSilent || connection.isHeartbeatPending) && connection.isDrained())
        {
            writer.heartbeat(connection);
        }
    }

    /** True if a paused connection may be resumed. */
    private boolean isReadDue(final Connection connection)
    {
        return admission.isReadDue(connection, clock.nanoTime());
    }

    /** Stops reading above a limit. What was already read may overdraw a bucket; the pause makes up for it. */
    private void pauseIfDue(final Connection connection)
    {
        if (!connection.isPaused && !isReadDue(connection))
        {
            counters.pauses.increment();
            connection.pause(true);
        }
    }

    private void refuseBad(final Connection connection, final RefusalCode code)
    {
        final long nowNs = clock.nanoTime();
        if (limits.badFrames.admits(connection.badFramesFullNs, nowNs))
        {
            connection.badFramesFullNs = limits.badFrames.take(connection.badFramesFullNs, nowNs);
            refuse(connection, code);
        }
        else
        {
            writer.close(connection, code);
        }
    }

    private void refuse(final Connection connection, final RefusalCode code)
    {
        if (check.callId() > 0)
        {
            writer.sendCallRefused(connection, code, check.callId());
        }
        else
        {
            writer.sendRefused(connection, code, check.requestSeq(), check.queryId());
        }
    }

    /**
     * Replies to a heartbeat, or delays the reply until the player reads its data. No other message is ever left out.
     */
    private void replyToHeartbeat(final Connection connection)
    {
        writer.heartbeats.onReceived(connection, frame, FRAME_OFFSET);
        if (connection.isDrained())
        {
            writer.heartbeat(connection);
        }
        else
        {
            counters.heartbeatsConflated.increment();
        }
    }
}

package io.muster.session.gateway;

import io.muster.codecs.RefusalCode;
import io.muster.node.limit.RateLimit;
import io.muster.session.frame.FrameCheck;
import io.muster.session.frame.FrameKind;
import io.muster.session.limit.ConnectionLimits;
import io.muster.session.limit.LimitSettings;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;

import static io.muster.session.ring.InboundRing.FRAME_OFFSET;

/**
 * Charges the bytes and frames of a connection to its rate limits, and checks its messages. Each event loop has an
 * instance, and so has each worker that borrows sockets. Allocates nothing.
 */
final class FrameAdmission
{
    /** A read costs as much as this many bytes, so that single bytes are not cheaper than messages. */
    private static final int READ_BYTES_MIN = 256;

    /** Knows the kind and the numbers of the last message. */
    final FrameCheck check = new FrameCheck();
    /** The caller copies a message to {@code FRAME_OFFSET}. */
    final byte[] frameBytes;
    final UnsafeBuffer frame;

    private final RateLimit[] rates = new RateLimit[FrameKind.values().length];
    private final LimitSettings limits;
    private final ConnectionLimits connections;

    FrameAdmission(final GatewaySettings settings, final ConnectionLimits connections)
    {
        limits = settings.limits;
        this.connections = connections;
        // The mask is applied to whole words, also at the end of a message.
        frameBytes = new byte[FRAME_OFFSET + settings.frameBytesMax + Long.BYTES];
        frame = new UnsafeBuffer(frameBytes);
        limits.rates.forEach((kind, rate) -> rates[kind.ordinal()] = rate);
    }

    /** Charges the bytes of a read. Any byte shows that the player is connected. */
    void chargeRead(final Connection connection, final int bytes, final long nowNs)
    {
        connection.receivedNs = nowNs;
        connection.isOverdue = false;
        chargeBytes(connection, bytes, nowNs);
    }

    /** Charges a datagram, or returns false above a limit. It does not show that the connection itself still works. */
    boolean admitDatagram(final Connection connection, final int bytes, final long nowNs)
    {
        final boolean isDue = isReadDue(connection, nowNs);
        if (isDue)
        {
            chargeBytes(connection, bytes, nowNs);
        }
        return isDue;
    }

    private void chargeBytes(final Connection connection, final int bytes, final long nowNs)
    {
        connection.bytesFullNs =
            limits.receivedBytes.take(connection.bytesFullNs, nowNs, Math.max(bytes, READ_BYTES_MIN));
    }

    /** Charges a frame of any kind, such as a ping or a fragment of a message. */
    void chargeFrame(final Connection connection, final long nowNs)
    {
        connection.allFramesFullNs = limits.allFrames.take(connection.allFramesFullNs, nowNs);
    }

    /** False while a connection is above its limit of bytes or frames. */
    boolean isReadDue(final Connection connection, final long nowNs)
    {
        return limits.allFrames.admits(connection.allFramesFullNs, nowNs) &&
            limits.receivedBytes.admits(connection.bytesFullNs, nowNs);
    }

    /** Removes the mask of WebSocket from the copied message. @param mask big endian. */
    void unmask(final int length, final int mask)
    {
        final long twice = (long)mask << Integer.SIZE | Integer.toUnsignedLong(mask);
        for (int i = FRAME_OFFSET; i < FRAME_OFFSET + length && mask != Framing.NO_MASK; i += Long.BYTES)
        {
            frame.putLong(i, frame.getLong(i, ByteOrder.BIG_ENDIAN) ^ twice, ByteOrder.BIG_ENDIAN);
        }
    }

    /** True if the copied message is of a client that this release does not serve. */
    boolean isOutdated(final int length)
    {
        return FrameCheck.isOutdated(frame, FRAME_OFFSET, length);
    }

    /**
     * Checks the copied message, and charges a valid one to the limit of its kind.
     *
     * @return NONE, RATE_LIMITED, or the fault of a malformed message.
     */
    RefusalCode admit(final Connection connection, final int length, final long nowNs)
    {
        final RefusalCode code = check.check(frame, FRAME_OFFSET, length);
        if (code != RefusalCode.NONE)
        {
            return code;
        }
        final int kind = check.kind().ordinal();
        if (!rates[kind].admits(connection.fullNs[kind], nowNs) || check.isCreate() && !admitCreate(connection, nowNs))
        {
            return RefusalCode.RATE_LIMITED;
        }
        connection.fullNs[kind] = rates[kind].take(connection.fullNs[kind], nowNs);
        return RefusalCode.NONE;
    }

    private boolean admitCreate(final Connection connection, final long nowNs)
    {
        final boolean isRepeated = connection.repeatsUntilNs - nowNs > 0;
        connection.repeatsUntilNs = nowNs + ConnectionLimits.REPEAT_NS;
        return connections.admitCreate(connection.network, isRepeated, nowNs);
    }
}

package io.muster.failover.fault.hostile;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedDecoder;
import io.muster.codecs.SeatClosedDecoder;
import io.muster.codecs.SeatGrantedDecoder;
import io.muster.codecs.WelcomeDecoder;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ThreadLocalRandom;

/** A guest that attacks. It logs in when it is created, and reads only in {@link #poll}. Never blocks. */
final class HostilePlayer implements AutoCloseable
{
    private static final int RECEIVE_BYTES = 32 * 1024;

    private final HostileFrames frames;
    private final HostileSocket socket;
    private final ByteBuffer received = ByteBuffer.allocate(RECEIVE_BYTES);
    private final UnsafeBuffer buffer = new UnsafeBuffer(received);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SeatGrantedDecoder seatGranted = new SeatGrantedDecoder();
    private final RefusedDecoder refused = new RefusedDecoder();
    private long requestSeq;
    private boolean isLoggedIn;
    private boolean isWaiting;
    private long instanceId;
    private int rateLimited;

    /** @param endpoint of a session node, such as {@code 127.0.0.1:20033}. */
    HostilePlayer(final String endpoint, final HostileFrames frames)
    {
        this.frames = frames;
        final int colon = endpoint.lastIndexOf(':');
        socket = new HostileSocket(endpoint.substring(0, colon), Integer.parseInt(endpoint.substring(colon + 1)));
        final long clientId = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
        final String name = "foe-" + Long.toString(clientId & 0xFF_FFFF_FFFFL, Character.MAX_RADIX);
        socket.send(frames.login(clientId, name.getBytes(StandardCharsets.US_ASCII)));
    }

    void createArena(final int seats)
    {
        isWaiting = true;
        socket.send(frames.createArena(++requestSeq, seats));
    }

    void join(final long instance)
    {
        isWaiting = true;
        socket.send(frames.join(++requestSeq, instance));
    }

    void leave()
    {
        isWaiting = true;
        socket.send(frames.leave(++requestSeq, instanceId));
    }

    void send(final byte[] bytes)
    {
        socket.send(bytes);
    }

    /** Reads the messages that have arrived. */
    void poll()
    {
        socket.read(received);
        int offset = 0;
        while (received.position() - offset >= HostileFrames.FRAMING_BYTES)
        {
            final int length = received.getInt(offset);
            if (received.position() - offset < length)
            {
                break;
            }
            onMessage(offset + HostileFrames.FRAMING_BYTES);
            offset += length;
        }
        received.flip().position(offset);
        received.compact();
    }

    private void onMessage(final int offset)
    {
        switch (header.wrap(buffer, offset).templateId())
        {
            case WelcomeDecoder.TEMPLATE_ID -> isLoggedIn = true;
            case SeatGrantedDecoder.TEMPLATE_ID ->
            {
                instanceId = seatGranted.wrapAndApplyHeader(buffer, offset, header).instanceId();
                isWaiting = false;
            }
            case SeatClosedDecoder.TEMPLATE_ID ->
            {
                instanceId = 0;
                isWaiting = false;
            }
            case RefusedDecoder.TEMPLATE_ID ->
            {
                final RefusalCode code = refused.wrapAndApplyHeader(buffer, offset, header).code();
                rateLimited += code == RefusalCode.RATE_LIMITED ? 1 : 0;
                isWaiting = false;
            }
            default ->
            {
                // Outputs, heartbeats and the like.
            }
        }
    }

    /** True if the player is logged in and all its requests have a reply. */
    boolean isIdle()
    {
        return isLoggedIn && !isWaiting;
    }

    boolean isLoggedIn()
    {
        return isLoggedIn;
    }

    /** Returns the instance in which the player has a seat, or 0. */
    long instanceId()
    {
        return instanceId;
    }

    /** Returns how many requests were refused with RATE_LIMITED. */
    int rateLimited()
    {
        return rateLimited;
    }

    boolean isDisconnected()
    {
        return socket.isClosed();
    }

    /** Disconnects without a logout. */
    @Override
    public void close()
    {
        socket.close();
    }
}

package io.muster.failover.compatibility;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * A player with schema version 1. It writes and reads frames byte by byte, without codecs, since these would write a
 * later version.
 */
final class Version1Player implements AutoCloseable
{
    static final int WELCOME = 5;
    static final int REFUSED = 6;
    static final int CLOSING = 7;
    static final int SEAT_GRANTED = 18;
    static final int SEAT_CLOSED = 19;
    static final int OUTPUT = 22;
    static final int ATTACHED = 24;

    private static final int VERSION = 1;
    private static final int SCHEMA_ID = 901;
    private static final int SAMPLES_ID = 902;
    private static final int FRAMING_BYTES = 6;
    private static final int HEADER_BYTES = 8;
    private static final short SBE_LITTLE_ENDIAN = (short)0xEB50;
    private static final long HEARTBEAT_NS = TimeUnit.SECONDS.toNanos(1);

    private final SocketChannel channel;
    private final ByteBuffer in = ByteBuffer.allocate(1 << 16);
    private final Queue<ByteBuffer> received = new ArrayDeque<>();
    private long sentNs;

    Version1Player(final String endpoint)
    {
        final String[] parts = endpoint.split(":");
        try
        {
            channel = SocketChannel.open(new InetSocketAddress(parts[0], Integer.parseInt(parts[1])));
            channel.configureBlocking(false);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    void login(final long clientId, final String name)
    {
        send(message(3, 8, 2 + name.length()).putLong(clientId)
            .putShort((short)name.length()).put(name.getBytes(StandardCharsets.US_ASCII)));
    }

    void resume(final long eventSeq, final byte[] key)
    {
        send(message(4, 8, 2 + key.length).putLong(eventSeq).putShort((short)key.length).put(key));
    }

    void logout()
    {
        send(message(8, 8, 0).putLong(1));
    }

    void create(final long requestSeq, final String gameType)
    {
        final ByteBuffer message = message(11, 25, 0).putLong(requestSeq);
        message.put(gameType.getBytes(StandardCharsets.US_ASCII));
        send(message.position(message.limit()));
    }

    void join(final long requestSeq, final long instanceId)
    {
        send(message(12, 16, 0).putLong(requestSeq).putLong(instanceId));
    }

    void leave(final long requestSeq, final long instanceId)
    {
        send(message(13, 16, 0).putLong(requestSeq).putLong(instanceId));
    }

    /** Drops a disc in Connect Four. */
    void drop(final long instanceId, final long inputSeq, final long ackedOutputSeq, final int column)
    {
        send(message(21, 24, 2 + HEADER_BYTES + 1)
            .putLong(instanceId).putLong(inputSeq).putLong(ackedOutputSeq)
            .putShort((short)(HEADER_BYTES + 1))
            .putShort((short)1).putShort((short)1).putShort((short)SAMPLES_ID).putShort((short)0).put((byte)column));
    }

    void ackOutput(final long instanceId, final long outputSeq)
    {
        send(message(23, 16, 0).putLong(instanceId).putLong(outputSeq));
    }

    /** Sends a heartbeat if one is due, and returns the body of the next message of a type, or null. Skips others. */
    ByteBuffer poll(final int templateId)
    {
        if (System.nanoTime() - sentNs > HEARTBEAT_NS)
        {
            send(message(9, 8, 0).putLong(1));
        }
        read();
        for (ByteBuffer frame = received.poll(); frame != null; frame = received.poll())
        {
            final int template = frame.getShort(2);
            if (template == templateId)
            {
                return frame.position(HEADER_BYTES).slice().order(ByteOrder.LITTLE_ENDIAN);
            }
            if (template == REFUSED || template == CLOSING)
            {
                throw new AssertionError("not " + templateId + " but " + template + ", code " +
                    frame.getShort(HEADER_BYTES + (template == REFUSED ? 24 : 0)));
            }
        }
        return null;
    }

    /** Closes the connection without a logout. */
    @Override
    public void close()
    {
        try
        {
            channel.close();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private static ByteBuffer message(final int templateId, final int blockLength, final int dataLength)
    {
        return ByteBuffer.allocate(HEADER_BYTES + blockLength + dataLength).order(ByteOrder.LITTLE_ENDIAN)
            .putShort((short)blockLength).putShort((short)templateId)
            .putShort((short)SCHEMA_ID).putShort((short)VERSION);
    }

    private void send(final ByteBuffer message)
    {
        sentNs = System.nanoTime();
        final ByteBuffer frame = ByteBuffer.allocate(FRAMING_BYTES + message.capacity())
            .putInt(FRAMING_BYTES + message.capacity()).putShort(SBE_LITTLE_ENDIAN).put(message.rewind()).flip();
        try
        {
            while (frame.hasRemaining())
            {
                channel.write(frame);
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private void read()
    {
        try
        {
            channel.read(in);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        while (in.position() >= FRAMING_BYTES && in.position() >= in.getInt(0))
        {
            final byte[] frame = new byte[in.getInt(0) - FRAMING_BYTES];
            in.flip().position(FRAMING_BYTES).get(frame).compact();
            received.add(ByteBuffer.wrap(frame).order(ByteOrder.LITTLE_ENDIAN));
        }
    }
}

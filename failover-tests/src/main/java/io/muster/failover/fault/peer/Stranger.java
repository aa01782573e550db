package io.muster.failover.fault.peer;

import io.aeron.protocol.HeaderFlyweight;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.Random;

/** A program without the cluster's key, which sends to the nodes from a loopback address of its own. */
public final class Stranger implements AutoCloseable
{
    /** Its address. No node has it. */
    public static final String ADDRESS = "127.0.0.66";

    private static final int RANDOM_BYTES_MAX = 1_500;
    private static final int CONNECT_TIMEOUT_MS = 1_000;
    private static final int VERSION_OFFSET = 4;
    private static final int TYPE_OFFSET = 6;

    private final Random random = new Random();
    private final ByteBuffer datagram = ByteBuffer.allocateDirect(RANDOM_BYTES_MAX);
    private final DatagramChannel socket;
    private final DatagramChannel replies;

    public Stranger()
    {
        try
        {
            socket = DatagramChannel.open().bind(new InetSocketAddress(ADDRESS, 0));
            replies = DatagramChannel.open().bind(new InetSocketAddress("127.0.0.1", 0));
            replies.configureBlocking(false);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Returns the port for replies, which forged messages contain. */
    public int replyPort()
    {
        return replies.socket().getLocalPort();
    }

    /** True if a node has sent anything to the {@link #replyPort}. */
    public boolean hasReply()
    {
        try
        {
            return replies.receive(ByteBuffer.allocate(1)) != null;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Sends a forged message. */
    public void send(final String host, final ForgedMessages.ForgedMessage message, final int sessionId)
    {
        message.stream().send(socket, new InetSocketAddress(host, message.port()), sessionId);
    }

    /** Sends a random datagram, which may be empty. Half of them begin like a frame of Aeron. */
    public void sendRandom(final String host, final int port)
    {
        final byte[] bytes = new byte[random.nextInt(4) == 0 ? 0 : random.nextInt(RANDOM_BYTES_MAX)];
        random.nextBytes(bytes);
        datagram.clear().put(bytes).flip();
        if (bytes.length > TYPE_OFFSET + 1 && random.nextBoolean())
        {
            datagram.put(VERSION_OFFSET, HeaderFlyweight.CURRENT_VERSION);
            datagram.put(TYPE_OFFSET, (byte)random.nextInt(HeaderFlyweight.HDR_TYPE_RSP_SETUP + 1));
            datagram.put(TYPE_OFFSET + 1, (byte)0);
        }
        try
        {
            socket.send(datagram, new InetSocketAddress(host, port));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Connects by TCP, sends random bytes, and closes the connection. A refused connection is no error. */
    public void connect(final String host, final int port)
    {
        final byte[] bytes = new byte[random.nextInt(RANDOM_BYTES_MAX)];
        random.nextBytes(bytes);
        try (Socket connection = new Socket())
        {
            connection.bind(new InetSocketAddress(ADDRESS, 0));
            connection.connect(new InetSocketAddress(host, port), CONNECT_TIMEOUT_MS);
            connection.getOutputStream().write(bytes);
        }
        catch (final IOException ignored)
        {
            // The node may close the connection at any time.
        }
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(socket, replies);
    }
}

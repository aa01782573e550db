package io.muster.session;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/** A player on a plain socket that can send valid and malformed frames. Never blocks. */
public final class RawPlayer implements AutoCloseable
{
    private final SocketChannel channel;
    private final ByteBuffer in = ByteBuffer.allocate(1 << 20);
    private boolean isEnded;

    public RawPlayer(final int port)
    {
        this(port, 0);
    }

    /** @param receiveBytes size of the socket's receive buffer; 0 for the system's default. */
    public RawPlayer(final int port, final int receiveBytes)
    {
        this(port, receiveBytes, "127.0.0.1");
    }

    /** @param host address from which the player connects, such as 127.0.0.2. */
    public RawPlayer(final int port, final int receiveBytes, final String host)
    {
        try
        {
            channel = SocketChannel.open();
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            if (receiveBytes > 0)
            {
                channel.setOption(StandardSocketOptions.SO_RCVBUF, receiveBytes);
            }
            channel.bind(new InetSocketAddress(host, 0));
            channel.connect(new InetSocketAddress("127.0.0.1", port));
            channel.configureBlocking(false);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Sends one message with its framing. */
    public RawPlayer sendMessage(final byte[] message)
    {
        return send(PlayerFrameEncoder.framed(message));
    }

    /** Sends bytes without framing, as far as the socket accepts them. */
    public RawPlayer send(final byte[] bytes)
    {
        final ByteBuffer out = ByteBuffer.wrap(bytes);
        try
        {
            while (out.hasRemaining())
            {
                channel.write(out);
            }
        }
        catch (final IOException ex)
        {
            isEnded = true; // The peer has closed the connection; messages that it sent before can still be read.
        }
        return this;
    }

    /** Sends as much as the socket accepts now, and returns the number of bytes. */
    public int trySend(final ByteBuffer out)
    {
        try
        {
            return channel.write(out);
        }
        catch (final IOException ex)
        {
            return 0;
        }
    }

    /** Returns the next message except heartbeats, or null if there is none yet. */
    public ReceivedMessage receive()
    {
        ReceivedMessage received = receiveAny();
        while (received != null && received.isHeartbeat())
        {
            received = receiveAny();
        }
        return received;
    }

    /** Returns the next message, or null if there is none yet. */
    public ReceivedMessage receiveAny()
    {
        read();
        if (in.position() < 6 || in.position() < in.getInt(0))
        {
            return null;
        }
        final byte[] message = new byte[in.getInt(0) - 6];
        in.flip();
        in.position(6);
        in.get(message);
        in.compact();
        return new ReceivedMessage(message);
    }

    /** True if the session node has closed the stream and all messages were read. */
    public boolean isEnded()
    {
        read();
        return isEnded && in.position() == 0;
    }

    /** Closes the output; messages can still be received. */
    public void endOutput()
    {
        try
        {
            channel.shutdownOutput();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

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

    private void read()
    {
        try
        {
            int read = 1;
            while (read > 0 && in.hasRemaining())
            {
                read = channel.read(in);
            }
            isEnded |= read < 0;
        }
        catch (final IOException ex)
        {
            isEnded = true;
        }
    }
}

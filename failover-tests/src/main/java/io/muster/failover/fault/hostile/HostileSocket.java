package io.muster.failover.fault.hostile;

import org.agrona.CloseHelper;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/** A socket to a session node that sends any bytes, and need not read. Never blocks after it is connected. */
final class HostileSocket implements AutoCloseable
{
    private static final String ATTACKER = "127.0.0.66";
    /** Small, so that a player that does not read soon fills the buffers of its session node. */
    private static final int RECEIVE_BYTES = 4 * 1024;

    private final SocketChannel channel;
    private ByteBuffer unsent = ByteBuffer.allocate(0);
    private boolean isClosed;

    HostileSocket(final String host, final int port)
    {
        SocketChannel opened = null;
        try
        {
            opened = SocketChannel.open();
            opened.setOption(StandardSocketOptions.SO_RCVBUF, RECEIVE_BYTES);
            opened.setOption(StandardSocketOptions.TCP_NODELAY, true);
            opened.bind(new InetSocketAddress(ATTACKER, 0));
            opened.connect((SocketAddress)new InetSocketAddress(host, port));
            opened.configureBlocking(false);
        }
        catch (final IOException ex)
        {
            isClosed = true;
        }
        channel = opened;
    }

    /** Sends some bytes, unless the socket has not accepted the previous ones yet. */
    void send(final byte[] bytes)
    {
        if (!unsent.hasRemaining())
        {
            unsent = ByteBuffer.wrap(bytes);
        }
        flush();
    }

    private void flush()
    {
        try
        {
            if (!isClosed)
            {
                channel.write(unsent);
            }
        }
        catch (final IOException ex)
        {
            isClosed = true;
        }
    }

    /** Reads what has arrived, as far as there is room. */
    void read(final ByteBuffer to)
    {
        try
        {
            isClosed |= !isClosed && channel.read(to) < 0;
        }
        catch (final IOException ex)
        {
            isClosed = true;
        }
    }

    /** True if the session node has closed the connection, or never accepted it. */
    boolean isClosed()
    {
        return isClosed;
    }

    @Override
    public void close()
    {
        isClosed = true;
        CloseHelper.quietClose(channel);
    }
}

package io.muster.failover.conversation;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.SelectorProvider;
import java.util.ArrayDeque;
import java.util.HexFormat;
import java.util.Queue;
import java.util.Set;

/** A socket whose other end is the runner. It adds and removes the framing header of TCP. */
final class ScriptedChannel extends SocketChannel
{
    private static final int HEADER_BYTES = 6;
    private static final short ENCODING_TYPE = (short)0xEB50;

    final Queue<byte[]> incoming = new ArrayDeque<>();
    boolean isAccepted;
    boolean isDropped;
    private final int id;

    ScriptedChannel(final SelectorProvider provider, final int id)
    {
        super(provider);
        this.id = id;
    }

    int readyOps()
    {
        return (isAccepted || isDropped ? SelectionKey.OP_CONNECT : 0) |
            (isDropped || !incoming.isEmpty() ? SelectionKey.OP_READ : 0);
    }

    @Override
    public boolean connect(final SocketAddress remote)
    {
        System.out.println("connect " + id + " " + ((InetSocketAddress)remote).getPort());
        return false;
    }

    @Override
    public boolean finishConnect() throws IOException
    {
        if (isDropped)
        {
            throw new IOException("Connection refused");
        }
        return isAccepted;
    }

    @Override
    public int read(final ByteBuffer target)
    {
        final byte[] message = incoming.poll();
        if (message == null)
        {
            return isDropped ? -1 : 0;
        }
        target.putInt(HEADER_BYTES + message.length).putShort(ENCODING_TYPE).put(message);
        return HEADER_BYTES + message.length;
    }

    @Override
    public int write(final ByteBuffer source)
    {
        final int length = source.remaining();
        while (source.hasRemaining())
        {
            final byte[] frame = new byte[source.getInt(source.position())];
            source.get(frame);
            System.out.println("send " + id + " " + HexFormat.of().formatHex(frame, HEADER_BYTES, frame.length));
        }
        return length;
    }

    @Override
    protected void implCloseSelectableChannel()
    {
        System.out.println("close " + id);
    }

    @Override
    protected void implConfigureBlocking(final boolean isBlocking)
    {
        // No method blocks.
    }

    @Override
    public boolean isConnected()
    {
        return isAccepted;
    }

    @Override
    public boolean isConnectionPending()
    {
        return !isAccepted;
    }

    @Override
    public <T> SocketChannel setOption(final SocketOption<T> option, final T value)
    {
        return this;
    }

    @Override
    public <T> T getOption(final SocketOption<T> option)
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public Set<SocketOption<?>> supportedOptions()
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public SocketChannel bind(final SocketAddress local)
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public SocketChannel shutdownInput()
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public SocketChannel shutdownOutput()
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket socket()
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public SocketAddress getRemoteAddress()
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public SocketAddress getLocalAddress()
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public long read(final ByteBuffer[] targets, final int offset, final int length)
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public long write(final ByteBuffer[] sources, final int offset, final int length)
    {
        throw new UnsupportedOperationException();
    }
}

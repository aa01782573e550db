package io.muster.session.gateway;

import io.muster.session.loan.Loan;
import io.netty.channel.Channel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.channel.unix.Socket;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.channels.SocketChannel;
import java.util.List;

/**
 * The channel of a player, which a worker can read and write past the pipeline. On Linux that uses Netty's native
 * {@code recv} and {@code send}, which skip the JDK's locks and the kernel's layer of files.
 */
final class PlayerChannel extends NioSocketChannel
{
    /** The latest loan, or null. */
    Loan<?> loan;

    /** Null before the first loan, and without the native library. */
    private Socket nativeSocket;

    private PlayerChannel(final Channel parent, final SocketChannel socket)
    {
        super(parent, socket);
    }

    /** Returns the native form of the socket, or null. It is valid until the channel closes. */
    Socket nativeSocketOrNull()
    {
        if (nativeSocket == null && Epoll.isAvailable())
        {
            try
            {
                final Method descriptor = javaChannel().getClass().getDeclaredMethod("getFDVal");
                descriptor.setAccessible(true);
                nativeSocket = new Socket((int)descriptor.invoke(javaChannel()));
            }
            catch (final ReflectiveOperationException ex)
            {
                throw new IllegalStateException("the JDK does not name the descriptor of a socket", ex);
            }
        }
        return nativeSocket;
    }

    /** Ends a loan first, whatever closes the channel: the next socket may get the same descriptor. */
    @Override
    protected void doClose() throws Exception
    {
        if (loan != null)
        {
            loan.revoke();
        }
        super.doClose();
    }

    /** A port for players. */
    static final class Port extends NioServerSocketChannel
    {
        @Override
        protected int doReadMessages(final List<Object> accepted) throws IOException
        {
            final SocketChannel socket = javaChannel().accept();
            if (socket == null)
            {
                return 0;
            }
            accepted.add(new PlayerChannel(this, socket));
            return 1;
        }
    }
}

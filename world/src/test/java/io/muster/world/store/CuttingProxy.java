package io.muster.world.store;

import org.agrona.CloseHelper;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/** A TCP proxy on the loopback address that can close a connection instead of passing on a reply. */
final class CuttingProxy implements AutoCloseable
{
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final AtomicInteger repliesLeft = new AtomicInteger();
    private final AtomicInteger roundTrips = new AtomicInteger();

    CuttingProxy(final int serverPort) throws IOException
    {
        Shard.daemon("proxy", () -> accept(serverPort)).start();
    }

    int port()
    {
        return listener.getLocalPort();
    }

    /** Cuts the connection that carries the given reply, counted from now and from 1; 0 cuts none. */
    void cutAtReply(final int number)
    {
        repliesLeft.set(number);
    }

    int roundTrips()
    {
        return roundTrips.get();
    }

    private boolean onRequest(final AtomicBoolean isAsked)
    {
        roundTrips.addAndGet(isAsked.getAndSet(true) ? 0 : 1);
        return true;
    }

    /** A reply counts once, since chance decides in how many pieces it arrives. */
    private boolean onReply(final AtomicBoolean isAsked)
    {
        return !isAsked.getAndSet(false) || repliesLeft.decrementAndGet() != 0;
    }

    private void accept(final int serverPort)
    {
        try
        {
            while (true)
            {
                final Socket client = listener.accept();
                final Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
                final AtomicBoolean isAsked = new AtomicBoolean();
                Shard.daemon("proxy-requests", () -> pass(client, server, () -> onRequest(isAsked))).start();
                Shard.daemon("proxy-replies", () -> pass(server, client, () -> onReply(isAsked))).start();
            }
        }
        catch (final IOException closed)
        {
            CloseHelper.quietClose(listener);
        }
    }

    private static void pass(final Socket from, final Socket to, final BooleanSupplier mayPass)
    {
        final byte[] bytes = new byte[1 << 16];
        try (from; to)
        {
            to.setTcpNoDelay(true);
            int length = from.getInputStream().read(bytes);
            while (length > 0 && mayPass.getAsBoolean())
            {
                to.getOutputStream().write(bytes, 0, length);
                length = from.getInputStream().read(bytes);
            }
        }
        catch (final IOException ignored)
        {
            // The other direction has closed both sockets.
        }
    }

    @Override
    public void close() throws IOException
    {
        listener.close();
    }
}

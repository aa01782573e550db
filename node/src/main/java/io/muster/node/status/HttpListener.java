package io.muster.node.status;

import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.key.PageKey;
import io.muster.node.machine.Preflight;
import io.muster.node.status.HttpConnection.RequestHandler;
import io.muster.node.time.RunClock;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;

/**
 * Accepts HTTP connections and limits their number and time. A thread accepts them and closes those that are late; each
 * connection has a thread of its own. The list of connections is guarded by the listener's lock.
 */
final class HttpListener implements AutoCloseable
{
    private static final int CHECK_INTERVAL_MS = 100;
    private static final int CLOSE_MS_MAX = 10_000;

    private final List<HttpConnection> connections = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool(HttpListener::daemon);
    private final ServerSocket server;
    private final int connectionsMax;
    private final long limitMs;
    private volatile boolean isAccepting;

    /**
     * Binds the port.
     *
     * @param connectionsMax when there are as many, the oldest that waits for its peer is closed for a new one.
     * @param limitMs        for the whole request of a connection, and again for its reply.
     * @throws CodedException PORT_IN_USE, HOST_UNKNOWN or PORT_FORBIDDEN.
     */
    HttpListener(final String host, final int port, final int connectionsMax, final long limitMs)
    {
        this.connectionsMax = connectionsMax;
        this.limitMs = limitMs;
        Preflight.checkTcpPort(host, port);
        try
        {
            server = new ServerSocket();
            server.setReuseAddress(true);
            server.bind(new InetSocketAddress(host, port), connectionsMax);
        }
        catch (final IOException ex)
        {
            throw Preflight.notBound("TCP", host, port, ex);
        }
    }

    private static Thread daemon(final Runnable work)
    {
        final Thread thread = new Thread(work, "http-pages");
        thread.setDaemon(true);
        return thread;
    }

    InetSocketAddress address()
    {
        return (InetSocketAddress)server.getLocalSocketAddress();
    }

    /**
     * @param key          for connections with TLS.
     * @param onUnfinished called for each connection that is closed because it has not finished its request.
     */
    void start(final PageKey key, final RequestHandler handler, final Runnable onUnfinished)
    {
        isAccepting = true;
        threads.execute(() ->
        {
            while (!server.isClosed())
            {
                acceptOne(key, handler, onUnfinished);
                closeLate(onUnfinished);
            }
            isAccepting = false;
        });
    }

    private void acceptOne(final PageKey key, final RequestHandler handler, final Runnable onUnfinished)
    {
        try
        {
            server.setSoTimeout(acceptTimeoutMs());
            begin(new HttpConnection(server.accept(), limitMs, key), handler, onUnfinished);
        }
        catch (final SocketTimeoutException ignore)
        {
            // Time to close late connections.
        }
        catch (final IOException ex)
        {
            // The listener is closed, or the process has no free file descriptor at present.
            Await.within(CHECK_INTERVAL_MS, server::isClosed);
        }
    }

    /** Without connections none can be late, so the thread sleeps until the next one. */
    private synchronized int acceptTimeoutMs()
    {
        return connections.isEmpty() ? 0 : CHECK_INTERVAL_MS;
    }

    private synchronized void begin(
        final HttpConnection connection, final RequestHandler handler, final Runnable onUnfinished)
    {
        final boolean isFull = connections.size() >= connectionsMax;
        if (isFull)
        {
            onUnfinished.run();
        }
        if (server.isClosed() || isFull && !closeFirst(HttpConnection::closeIfWaiting))
        {
            connection.close();
            return;
        }
        connections.add(connection);
        threads.execute(() -> serve(connection, handler));
    }

    /** Applies a condition to the connections from the oldest on, and removes the first one that it closes. */
    private boolean closeFirst(final Predicate<HttpConnection> closing)
    {
        for (int i = 0; i < connections.size(); i++)
        {
            if (closing.test(connections.get(i)))
            {
                connections.remove(i);
                return true;
            }
        }
        return false;
    }

    private synchronized void closeLate(final Runnable onUnfinished)
    {
        final long nowNs = RunClock.INSTANCE.nanoTime();
        while (closeFirst((connection) -> connection.closeIfLate(nowNs)))
        {
            onUnfinished.run();
        }
    }

    private void serve(final HttpConnection connection, final RequestHandler handler)
    {
        try
        {
            connection.serve(handler);
        }
        finally
        {
            remove(connection);
        }
    }

    private synchronized void remove(final HttpConnection connection)
    {
        connections.remove(connection);
    }

    /** Returns when the port is free: the operating system keeps the port until the thread has left its accept. */
    @Override
    public void close()
    {
        closeSockets();
        Await.within(CLOSE_MS_MAX, () -> !isAccepting);
    }

    private synchronized void closeSockets()
    {
        try
        {
            server.close();
        }
        catch (final IOException ex)
        {
            throw CodedException.of(ex);
        }
        connections.forEach(HttpConnection::close);
        threads.shutdown(); // An interrupt would disturb a command that is closing its Aeron client.
    }
}

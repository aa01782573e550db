package io.muster.failover.fault.edge;

import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A load balancer for TCP in front of the session nodes. It names another address for each player, in a header of the
 * PROXY protocol. The main thread opens and cuts it; two threads for each player forward the bytes.
 */
final class PlayerProxy implements AutoCloseable
{
    /** The address from which the proxy connects to session nodes. Players connect from 127.0.0.1. */
    static final String ADDRESS = "127.0.0.2";

    private static final int BACKLOG = 1024;
    private static final int ADDRESSES = 1 << 16;

    private final ExecutorService threads = Executors.newCachedThreadPool((task) ->
    {
        final Thread thread = new Thread(task, "proxy");
        thread.setDaemon(true);
        return thread;
    });
    private final Set<Socket> players = ConcurrentHashMap.newKeySet();
    private final AtomicInteger accepted = new AtomicInteger();
    private final List<InetSocketAddress> nodes;
    private ServerSocket listener;
    private int port;

    /** @param nodes TCP addresses of the session nodes, which get the players in turn. */
    PlayerProxy(final List<InetSocketAddress> nodes)
    {
        this.nodes = nodes;
    }

    /** Accepts players, at first on any free port and later on the same one. */
    void open()
    {
        try
        {
            final ServerSocket opened = new ServerSocket();
            opened.setReuseAddress(true);
            opened.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), BACKLOG);
            listener = opened;
            port = opened.getLocalPort();
            threads.execute(() -> accept(opened));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Closes the port and all connections. Returns the number of players that were connected. */
    int cut()
    {
        CloseHelper.quietClose(listener);
        final List<Socket> connected = List.copyOf(players);
        connected.forEach(CloseHelper::quietClose);
        return connected.size();
    }

    int port()
    {
        return port;
    }

    @Override
    public void close()
    {
        cut();
        threads.shutdown();
    }

    /** Ends when the port is closed. */
    private void accept(final ServerSocket source)
    {
        try
        {
            while (!source.isClosed())
            {
                final Socket player = source.accept();
                players.add(player);
                threads.execute(() -> connect(player));
            }
        }
        catch (final IOException ignored)
        {
            // The port was closed.
        }
    }

    /** Connects a player to a node, and forwards the bytes in both directions until one side closes. */
    private void connect(final Socket player)
    {
        final int number = accepted.getAndIncrement();
        try (player; Socket node = new Socket())
        {
            node.setTcpNoDelay(true);
            player.setTcpNoDelay(true);
            node.bind(new InetSocketAddress(ADDRESS, 0));
            node.connect(nodes.get(number % nodes.size()));
            node.getOutputStream().write(headerOf(number % ADDRESSES).getBytes(StandardCharsets.US_ASCII));
            threads.execute(() -> forward(node, player));
            forward(player, node);
        }
        catch (final IOException ignored)
        {
            // The node is not running.
        }
        finally
        {
            players.remove(player);
        }
    }

    /** The addresses are those for benchmarks: 198.18.0.0 and the following. */
    private static String headerOf(final int number)
    {
        return "PROXY TCP4 198.18." + (number >> Byte.SIZE) + '.' + (number & 0xFF) + " 127.0.0.1 4711 7000\r\n";
    }

    private static void forward(final Socket from, final Socket to)
    {
        try
        {
            from.getInputStream().transferTo(to.getOutputStream());
        }
        catch (final IOException ignored)
        {
            // One of the two sides has closed its connection.
        }
        CloseHelper.quietCloseAll(from, to);
    }
}

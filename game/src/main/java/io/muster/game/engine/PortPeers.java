package io.muster.game.engine;

import io.muster.node.Await;
import io.muster.node.thread.DaemonThreads;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Finds out on Linux whether a connection on loopback comes from a certain process. The SDKs of Agones send no token.
 * Any thread may ask.
 */
final class PortPeers implements AutoCloseable
{
    /** A reading of all sockets takes milliseconds, so the connections of this time share one. */
    private static final long READING_NS = TimeUnit.MILLISECONDS.toNanos(50);
    /** 127.0.0.1, also as an address of IPv6, as the kernel prints it. */
    private static final String LOOPBACK = "0100007F:";

    private final ExecutorService thread = DaemonThreads.scheduled("engine-peers");
    /** The name of each socket on loopback, by its own port and that of its peer. */
    private final Map<String, String> sockets = new HashMap<>();
    private long readNs = System.nanoTime() - READING_NS;

    /** @param port of the other end of the connection. */
    CompletableFuture<Boolean> isOf(final ServerProcess server, final int port, final int ownPort)
    {
        final long askedNs = System.nanoTime();

        return CompletableFuture.supplyAsync(() ->
        {
            final String ports = String.format(Locale.ROOT, "%04X %04X", port, ownPort);
            if (readNs - askedNs <= 0)
            {
                Await.delay(Math.max(0, TimeUnit.NANOSECONDS.toMillis(readNs + READING_NS - System.nanoTime())));
                read();
            }
            // The kernel may skip a line while other sockets close.
            if (!sockets.containsKey(ports))
            {
                read();
            }
            final String socket = sockets.get(ports);
            return socket != null && (has(server.pid(), socket) || server.children().anyMatch((it) -> has(it, socket)));
        }, thread);
    }

    private void read()
    {
        readNs = System.nanoTime();
        sockets.clear();
        for (final String table : new String[]{ "tcp", "tcp6" })
        {
            try (Stream<String> lines = Files.lines(Path.of("/proc/self/net", table)))
            {
                // The columns are a number, both addresses, six others, and the inode.
                lines.filter((line) -> line.contains(LOOPBACK)).map((line) -> line.strip().split(" +"))
                    .filter((it) -> it[1].contains(LOOPBACK) && it[2].contains(LOOPBACK) && !it[9].equals("0"))
                    .forEach((it) ->
                    sockets.put(it[1].split(":")[1] + " " + it[2].split(":")[1], "socket:[" + it[9] + "]"));
            }
            catch (final IOException withoutIpv6)
            {
                // There are no such sockets.
            }
        }
    }

    private static boolean has(final long pid, final String socket)
    {
        return Stream.ofNullable(new File("/proc/" + pid + "/fd").listFiles()).flatMap(Stream::of).anyMatch((file) ->
        {
            try
            {
                return Files.readSymbolicLink(file.toPath()).toString().equals(socket);
            }
            catch (final IOException closed)
            {
                return false;
            }
        });
    }

    @Override
    public void close()
    {
        thread.shutdownNow();
    }
}

package io.muster.master.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Free ports below the kernel's ephemeral range. This process takes them in ranges of 100, and locks each range in the
 * file that {@code PortBlock} of the console uses, since other test processes run at the same time.
 */
public final class FreePorts
{
    private static final int FIRST = 21_000;
    private static final int RANGES = 110;
    private static final int RANGE = 100;
    private static final FileChannel LOCKS = locks();

    private static int nextRange = (int)(ProcessHandle.current().pid() % RANGES);
    private static int next;
    private static int end;

    private FreePorts()
    {
    }

    private static FileChannel locks()
    {
        final Path file = Path.of(
            System.getProperty("java.io.tmpdir"), "muster-ports-" + System.getProperty("user.name") + ".lock");
        try
        {
            return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Returns the first of a number of consecutive ports that are free for TCP and UDP. */
    public static synchronized int block(final int ports)
    {
        while (true)
        {
            if (next + ports > end)
            {
                lockRange();
            }
            final int first = next;
            next += ports;
            if (isFree(first, ports))
            {
                return first;
            }
        }
    }

    private static void lockRange()
    {
        for (int tries = 0; tries < RANGES; tries++)
        {
            final int first = FIRST + nextRange * RANGE;
            nextRange = (nextRange + 1) % RANGES;
            if (isLocked(first))
            {
                next = first;
                end = first + RANGE;
                return;
            }
        }
        throw new AssertionError("other processes have locked all ports from " + FIRST);
    }

    /** Locks a range until this process ends. */
    private static boolean isLocked(final int first)
    {
        try
        {
            return LOCKS.tryLock(first, RANGE, false) != null;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private static boolean isFree(final int first, final int ports)
    {
        final InetAddress host = InetAddress.getLoopbackAddress();
        for (int port = first; port < first + ports; port++)
        {
            try (ServerSocket tcp = new ServerSocket(); DatagramSocket udp = new DatagramSocket(null))
            {
                tcp.bind(new InetSocketAddress(host, port));
                udp.bind(new InetSocketAddress(host, port));
            }
            catch (final IOException ex)
            {
                return false;
            }
        }
        return true;
    }
}

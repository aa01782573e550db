package io.muster.operations.local;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * The range of ports of a cluster on one machine. A claimed block is locked for other processes on this machine until
 * it is closed. This prevents two test runs from choosing the same ports before they bind them.
 * <pre>
 *   offset            used by
 *   0, 10 ... 80      slots 0 to 8; the masters in the first three have eight ports, and every other node five
 *   35, 45 ... 85     slots 9 to 14
 *   90, 95            the admin API, the host agent
 *   100, 105 ... 120  slots 15 to 19
 * </pre>
 * So a cluster of up to 15 nodes binds only the first 100 ports.
 */
public final class PortBlock implements AutoCloseable
{
    /** Number of ports in a block. */
    public static final int SIZE = 125;

    private static final List<Integer> SLOT_OFFSETS = List.of(
        0, 10, 20, 30, 40, 50, 60, 70, 80, 35, 45, 55, 65, 75, 85, 100, 105, 110, 115, 120);
    private static final int ADMIN_OFFSET = 90;
    private static final int HOST_AGENT_OFFSET = 95;
    private static final int FIRST = 21_000;
    private static final int BLOCKS = 88;
    private static final Path LOCKS = Path.of(
        System.getProperty("java.io.tmpdir"), "muster-ports-" + System.getProperty("user.name") + ".lock");

    /** Never closed: closing any channel of a file releases all locks that the process has on it. */
    private static FileChannel lockFile;

    private final int first;
    private final FileLock lock;

    private PortBlock(final int first, final FileLock lock)
    {
        this.first = first;
        this.lock = lock;
    }

    /** Returns the block that starts at a port, whether its ports are free or not. */
    public static PortBlock at(final int first)
    {
        return new PortBlock(first, null);
    }

    /**
     * Returns a block whose ports are all free now, below the kernel's range of ephemeral ports.
     *
     * @throws CodedException PORTS_TAKEN.
     */
    public static PortBlock claim()
    {
        final int begin = (int)(ProcessHandle.current().pid() % BLOCKS);
        for (int i = 0; i < BLOCKS; i++)
        {
            final int first = FIRST + (begin + i) % BLOCKS * SIZE;
            final PortBlock block = claim(first);
            if (block != null)
            {
                return block;
            }
        }
        throw new CodedException(ErrorCode.PORTS_TAKEN,
            "no " + SIZE + " free ports in a row were found from " + FIRST + " to " + (FIRST + BLOCKS * SIZE - 1));
    }

    /** Locks one byte of the file for each port. Returns null if the block is locked or in use. */
    private static synchronized PortBlock claim(final int first)
    {
        try
        {
            if (lockFile == null || !lockFile.isOpen())
            {
                lockFile = FileChannel.open(LOCKS, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            }
            final FileLock lock = lockFile.tryLock(first, SIZE, false);
            if (lock != null && firstTaken(first) != 0)
            {
                lock.release();
                return null;
            }

            return lock == null ? null : new PortBlock(first, lock);
        }
        catch (final OverlappingFileLockException ex)
        {
            // This process has already locked it.
            return null;
        }
        catch (final IOException ex)
        {
            throw new CodedException(ErrorCode.FILE_UNWRITABLE, "cannot write " + LOCKS + ": " + ex.getMessage());
        }
    }

    /** Returns the first port of a block that is in use, on TCP or UDP; or 0. */
    static int firstTaken(final int first)
    {
        for (int port = first; port < first + SIZE; port++)
        {
            if (!isFree(port))
            {
                return port;
            }
        }
        return 0;
    }

    /** True if a port is free on both TCP and UDP. */
    public static boolean isFree(final int port)
    {
        final InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        try (ServerSocket tcp = new ServerSocket(); DatagramSocket udp = new DatagramSocket(null))
        {
            tcp.setReuseAddress(true);
            tcp.bind(address);
            udp.bind(address);
            return true;
        }
        catch (final IOException ex)
        {
            return false;
        }
    }

    /** Returns the number of nodes for which a block has ports. */
    static int slotCount()
    {
        return SLOT_OFFSETS.size();
    }

    /** Returns the first port of the node in a slot. */
    int firstPortOf(final int slot)
    {
        return port(SLOT_OFFSETS.get(slot));
    }

    public int adminPort()
    {
        return port(ADMIN_OFFSET);
    }

    int hostAgentPort()
    {
        return port(HOST_AGENT_OFFSET);
    }

    /** Returns the port at an offset from the first. */
    public int port(final int offset)
    {
        if (offset < 0 || offset >= SIZE)
        {
            throw new IllegalArgumentException("offset " + offset + " of a block of " + SIZE);
        }
        return first + offset;
    }

    /** Releases the block. */
    @Override
    public void close()
    {
        if (lock != null && lock.isValid())
        {
            try
            {
                lock.release();
            }
            catch (final IOException ex)
            {
                throw new UncheckedIOException(ex);
            }
        }
    }
}

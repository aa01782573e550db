package io.muster.game.engine;

import org.agrona.CloseHelper;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/** The free ports for players. A port that returns is used last, so that late packets reach no new server. */
final class PortRange
{
    /** A port that another program has is tried again after this time. */
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);
    /** Each unit of systemd has a /tmp of its own, but all share /dev/shm. */
    private static final Path LOCKS = Path.of(
        Files.isWritable(Path.of("/dev/shm")) ? "/dev/shm" : System.getProperty("java.io.tmpdir"),
        "muster-engine-ports-" + System.getProperty("user.name") + ".lock");

    /** Never closed: closing any channel of a file releases all locks that the process has on it. */
    private static FileChannel lockFile;

    private final Set<Integer> all;
    private final Set<Integer> free;
    private final Set<Integer> foreign = new HashSet<>();
    private final Map<Integer, AutoCloseable> claims = new HashMap<>();
    private final IntFunction<AutoCloseable> claimer;
    private long retriedNs;

    /** @param claimer returns the claim of a port, or null if another program has the port. */
    PortRange(final List<Integer> ports, final IntFunction<AutoCloseable> claimer)
    {
        all = Set.copyOf(ports);
        free = new LinkedHashSet<>(ports);
        this.claimer = claimer;
    }

    /** A server binds its port only seconds later, so the nodes of a machine also lock a byte of one file for it. */
    static synchronized AutoCloseable claimOnThisMachine(final int port)
    {
        AutoCloseable lock = () -> {};
        try
        {
            lockFile = lockFile != null && lockFile.isOpen() ? lockFile :
                FileChannel.open(LOCKS, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            lock = lockFile.tryLock(port, 1, false);
        }
        catch (final OverlappingFileLockException ofThisProcess)
        {
            lock = null;
        }
        catch (final IOException withoutLocks)
        {
            // The probe remains.
        }
        if (lock != null && !canBind(port))
        {
            CloseHelper.quietClose(lock);
            return null;
        }
        return lock;
    }

    private static boolean canBind(final int port)
    {
        try (DatagramSocket udp = new DatagramSocket(port); ServerSocket tcp = new ServerSocket(port))
        {
            return udp.isBound() && tcp.isBound();
        }
        catch (final IOException ex)
        {
            return false;
        }
    }

    void poll(final long nowNs)
    {
        if (nowNs - retriedNs >= RETRY_NS || nowNs - retriedNs < 0)
        {
            retriedNs = nowNs;
            foreign.clear();
        }
    }

    /** Takes some ports, or returns an empty list if there are too few. */
    List<Integer> take(final int count)
    {
        final List<Integer> taken = free.stream().filter(this::claim).limit(count).toList();
        taken.forEach(free::remove);
        if (taken.size() < count)
        {
            giveBack(taken);
            return List.of();
        }
        return taken;
    }

    /** Returns ports of the system, for a server that gets no players; or an empty list on a node without ports. */
    List<Integer> borrow(final int count)
    {
        final List<Integer> borrowed = new ArrayList<>();
        while (!all.isEmpty() && borrowed.size() < count)
        {
            try (ServerSocket any = new ServerSocket(0))
            {
                borrowed.add(any.getLocalPort());
            }
            catch (final IOException ex)
            {
                return List.of();
            }
        }
        return borrowed;
    }

    boolean isEmpty()
    {
        return all.isEmpty();
    }

    private boolean claim(final int port)
    {
        if (!foreign.contains(port) && claims.computeIfAbsent(port, claimer::apply) == null)
        {
            foreign.add(port);
        }
        return !foreign.contains(port);
    }

    void giveBack(final List<Integer> ports)
    {
        ports.forEach((port) -> CloseHelper.quietClose(claims.remove(port)));
        ports.stream().filter(all::contains).forEach(free::add);
    }

    int freeCount()
    {
        return free.size() - foreign.size();
    }
}

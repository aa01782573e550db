package io.muster.game.engine;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.ServerSocket;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;

/** The free ports for players. A port that returns is used last, so that late packets reach no new server. */
final class PortRange
{
    private final Deque<Integer> free;
    private final Predicate<Integer> isUnused;

    /** @param isUnused false for a port that another program has. */
    PortRange(final List<Integer> ports, final Predicate<Integer> isUnused)
    {
        free = new ArrayDeque<>(ports);
        this.isUnused = isUnused;
    }

    static boolean canBind(final int port)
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

    /** Takes some ports, or returns an empty list if there are too few. */
    List<Integer> take(final int count)
    {
        final List<Integer> taken = free.stream().filter(isUnused).limit(count).toList();
        if (taken.size() < count)
        {
            return List.of();
        }
        free.removeAll(taken);
        return taken;
    }

    void giveBack(final List<Integer> ports)
    {
        free.addAll(ports);
    }

    int freeCount()
    {
        return free.size();
    }
}

package io.muster.session.gateway;

import io.muster.session.limit.ConnectionLimits;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * The connections of the {@link WebSite} that wait for a request. A browser keeps six of them, and opens another when
 * it needs one, so each gives its place to a new connection. So does a connection that has stopped reading its reply,
 * but only after all others, since that browser loses a download. Shared by the event loops, since the limits are.
 * <p>
 * While a connection is listed here, any event loop may release its place and close its channel. So its own loop must
 * {@link #remove} the connection before it changes the address or releases the place.
 */
final class IdleConnections
{
    private final WaitingLine idle = new WaitingLine();
    private final WaitingLine stalled = new WaitingLine();
    private final ConnectionLimits limits;

    /** Both collections have the longest wait first. */
    private static final class WaitingLine
    {
        final Set<Connection> all = new LinkedHashSet<>();
        final Map<Long, Set<Connection>> byNetwork = new HashMap<>();

        void add(final Connection connection)
        {
            all.add(connection);
            byNetwork.computeIfAbsent(connection.network, (network) -> new LinkedHashSet<>()).add(connection);
        }

        boolean remove(final Connection connection)
        {
            byNetwork.computeIfPresent(connection.network,
                (network, ofNetwork) -> ofNetwork.remove(connection) && ofNetwork.isEmpty() ? null : ofNetwork);
            return all.remove(connection);
        }

        /** @param address null for all networks. */
        Set<Connection> of(final InetAddress address)
        {
            return address == null ? all : byNetwork.getOrDefault(ConnectionLimits.networkOf(address), Set.of());
        }
    }

    IdleConnections(final ConnectionLimits limits)
    {
        this.limits = limits;
    }

    /** @param isStalled true for a connection that does not read its reply. */
    synchronized void add(final Connection connection, final boolean isStalled)
    {
        (isStalled ? stalled : idle).add(connection);
    }

    /** Returns false if the connection has given its place away. */
    synchronized boolean remove(final Connection connection)
    {
        return idle.remove(connection) || stalled.remove(connection);
    }

    /** Frees a place within the limit that has refused an address. Returns false if no listed connection has one. */
    boolean closeOneFor(final InetAddress address)
    {
        final Connection oldest;
        synchronized (this)
        {
            final InetAddress limited = address == null || limits.needsRoom(address) ? null : address;
            final Set<Connection> candidates = idle.of(limited).isEmpty() ? stalled.of(limited) : idle.of(limited);
            if (candidates.isEmpty())
            {
                return false;
            }
            oldest = candidates.iterator().next();
            remove(oldest);
            limits.release(oldest.address);
        }
        oldest.channel.close();
        return true;
    }
}

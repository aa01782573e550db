package io.muster.session.gateway;

import io.muster.session.limit.ConnectionLimits;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * The connections of the {@link WebSite} that wait for a request. A browser keeps six of them, and opens another when
 * it needs one, so each gives its place to a new connection. Shared by the event loops, since the limits are.
 * <p>
 * While a connection is listed here, any event loop may release its place and close its channel. So its own loop must
 * {@link #remove} the connection before it changes the address or releases the place.
 */
final class IdleConnections
{
    /** Both have the longest wait first. */
    private final Set<Connection> all = new LinkedHashSet<>();
    private final Map<Long, Set<Connection>> byNetwork = new HashMap<>();
    private final ConnectionLimits limits;

    IdleConnections(final ConnectionLimits limits)
    {
        this.limits = limits;
    }

    synchronized void add(final Connection connection)
    {
        all.add(connection);
        byNetwork.computeIfAbsent(connection.network, (network) -> new LinkedHashSet<>()).add(connection);
    }

    /** Returns false if the connection has given its place away. */
    synchronized boolean remove(final Connection connection)
    {
        byNetwork.computeIfPresent(connection.network,
            (network, ofNetwork) -> ofNetwork.remove(connection) && ofNetwork.isEmpty() ? null : ofNetwork);
        return all.remove(connection);
    }

    /** Frees a place within the limit that has refused an address. Returns false if no idle connection has one. */
    boolean closeOneFor(final InetAddress address)
    {
        final Connection oldest;
        synchronized (this)
        {
            final Set<Connection> candidates = address == null || limits.needsRoom(address) ? all :
                byNetwork.getOrDefault(ConnectionLimits.networkOf(address), Set.of());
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

package io.muster.session.limit;

import org.agrona.collections.Long2LongCounterMap;
import org.agrona.concurrent.status.AtomicCounter;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;

/**
 * Limits the total number of connections, that of each IPv4 address and IPv6 network, their memory, and the instances
 * that they create. Shared by the event loops. Each connection locks it during one map access when it opens, when it
 * creates an instance, and when it closes.
 */
public final class ConnectionLimits
{
    /** A player that creates instances more often than this does not play in them. */
    public static final long REPEAT_NS = TimeUnit.SECONDS.toNanos(5);

    private static final long TRANSLATED_PREFIX = 0x0064_FF9B_0000_0000L;

    private final int connectionsMax;
    private final int addressConnectionsMax;
    private final Long2LongCounterMap byNetwork = new Long2LongCounterMap(0);
    private final SpareConnections spare = new SpareConnections();
    private final MemoryBudget memory;
    private final NetworkRates creates;
    private final NetworkRates repeats;
    private int connections;

    /** @param bufferedBytes shows the memory in use. */
    public ConnectionLimits(final LimitSettings settings, final AtomicCounter bufferedBytes)
    {
        connectionsMax = settings.connectionsMax;
        addressConnectionsMax = settings.addressConnectionsMax;
        memory = new MemoryBudget(bufferedBytes, settings.bufferBytesMax, settings.outboundBytesMax);
        creates = new NetworkRates(settings.addressCreates);
        repeats = new NetworkRates(settings.addressRepeats);
    }

    public SpareConnections spare()
    {
        return spare;
    }

    /** Returns the memory for the data of all connections. */
    public MemoryBudget memory()
    {
        return memory;
    }

    /**
     * Adds a connection. Returns false if the total limit or that of the address is reached.
     *
     * @param address null for a player behind a proxy that has not named its address yet, as in the other methods. Only
     *                the total limit applies to such connections.
     */
    public synchronized boolean admit(final InetAddress address)
    {
        if (address == null)
        {
            final boolean hasRoom = !isFull();
            connections += hasRoom ? 1 : 0;
            return hasRoom;
        }
        final long network = networkOf(address);
        if (isFull() || byNetwork.get(network) >= addressLimit())
        {
            return false;
        }
        connections++;
        byNetwork.incrementAndGet(network);
        return true;
    }

    private boolean isFull()
    {
        return connections >= connectionsMax + spare.count();
    }

    /** An address that may have all connections may have the spare connections too. */
    private int addressLimit()
    {
        return addressConnectionsMax + (addressConnectionsMax == connectionsMax ? spare.count() : 0);
    }

    /** True if an address is refused only because the total limit is reached. */
    public synchronized boolean needsRoom(final InetAddress address)
    {
        return isFull() && count(address) < addressLimit();
    }

    /** Returns the number of connections of an address. */
    public synchronized long count(final InetAddress address)
    {
        return address == null ? 0 : byNetwork.get(networkOf(address));
    }

    /**
     * Counts an instance that a player creates. Returns false if the players of its network create too many.
     *
     * @param network    of the player's address, see {@link #networkOf}.
     * @param isRepeated true if the player has tried within {@link #REPEAT_NS}. A lower limit then applies too, which
     *                   leaves the higher limit to the other players of the network.
     */
    public synchronized boolean admitCreate(final long network, final boolean isRepeated, final long nowNs)
    {
        return (!isRepeated || repeats.take(network, nowNs)) && creates.take(network, nowNs);
    }

    /** Removes a connection that was admitted. */
    public synchronized void release(final InetAddress address)
    {
        connections--;
        if (address != null)
        {
            byNetwork.decrementAndGet(networkOf(address));
        }
    }

    /**
     * Returns an IPv4 address, or the first 64 bits of an IPv6 address: one host has all 2^64 addresses after them. An
     * IPv4 address that a gateway has translated to 64:ff9b::/96 counts as itself.
     */
    public static long networkOf(final InetAddress address)
    {
        final ByteBuffer bytes = ByteBuffer.wrap(address.getAddress());
        if (bytes.capacity() > Integer.BYTES && bytes.getLong(0) != TRANSLATED_PREFIX)
        {
            return bytes.getLong(0);
        }
        return Integer.toUnsignedLong(bytes.getInt(bytes.capacity() - Integer.BYTES));
    }
}

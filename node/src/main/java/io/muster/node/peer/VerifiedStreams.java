package io.muster.node.peer;

import org.agrona.collections.Hashing;
import org.agrona.collections.Long2ObjectHashMap;

import java.net.InetSocketAddress;

/**
 * The streams whose beginnings were signed, each with the addresses that have signed it: a replica receives its log
 * from the leader and, while it catches up, from a replay too.
 * <p>
 * Holds at least the {@link #GENERATION_MAX} streams used last. An older one is verified again when it continues.
 */
final class VerifiedStreams
{
    static final int GENERATION_MAX = 4_096;
    private static final int SOURCES_MAX = 4;

    private Long2ObjectHashMap<InetSocketAddress[]> current = new Long2ObjectHashMap<>();
    private Long2ObjectHashMap<InetSocketAddress[]> previous = new Long2ObjectHashMap<>();

    void add(final int streamId, final int sessionId, final InetSocketAddress source)
    {
        if (contains(streamId, sessionId, source))
        {
            return;
        }
        final long key = Hashing.compoundKey(streamId, sessionId);
        InetSocketAddress[] sources = current.get(key);
        if (sources == null)
        {
            sources = new InetSocketAddress[SOURCES_MAX];
            put(key, sources);
        }
        System.arraycopy(sources, 0, sources, 1, SOURCES_MAX - 1);
        sources[0] = source;
    }

    /** Allocates nothing, except after thousands of new streams. */
    boolean contains(final int streamId, final int sessionId, final InetSocketAddress source)
    {
        final long key = Hashing.compoundKey(streamId, sessionId);
        InetSocketAddress[] sources = current.get(key);
        if (sources == null)
        {
            sources = previous.get(key);
            if (sources == null)
            {
                return false;
            }
            put(key, sources);
        }
        for (int i = 0; i < SOURCES_MAX && sources[i] != null; i++)
        {
            if (sources[i].equals(source))
            {
                return true;
            }
        }
        return false;
    }

    private void put(final long key, final InetSocketAddress[] sources)
    {
        if (current.size() == GENERATION_MAX)
        {
            previous = current;
            current = new Long2ObjectHashMap<>();
        }
        current.put(key, sources);
    }
}

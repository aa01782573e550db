package io.muster.node.peer;

import com.sun.management.ThreadMXBean;
import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class VerifiedStreamsTest
{
    private static final InetSocketAddress LEADER = new InetSocketAddress("127.0.0.1", 4_000);
    private static final InetSocketAddress REPLAY = new InetSocketAddress("127.0.0.1", 4_001);
    private static final InetSocketAddress OTHER = new InetSocketAddress("127.0.0.2", 4_000);

    private static final int DATAGRAMS = 10_000;

    private final VerifiedStreams streams = new VerifiedStreams();

    @Test
    void shouldKnowEachStreamByItsSources()
    {
        streams.add(100, 7, LEADER);
        streams.add(100, 7, REPLAY);

        assertTrue(streams.contains(100, 7, LEADER));
        assertTrue(streams.contains(100, 7, new InetSocketAddress("127.0.0.1", 4_001)));
        assertFalse(streams.contains(100, 7, OTHER));
        assertFalse(streams.contains(101, 7, LEADER));
        assertFalse(streams.contains(100, 8, LEADER));
    }

    @Test
    void shouldRetainStreamsInUseAndForgetOthers()
    {
        streams.add(1, -1, LEADER);
        streams.add(1, -2, LEADER);
        for (int session = 0; session < 3 * VerifiedStreams.GENERATION_MAX; session++)
        {
            streams.add(1, session, LEADER);
            assertTrue(streams.contains(1, -1, LEADER));
        }

        assertFalse(streams.contains(1, -2, LEADER));
    }

    @Test
    void shouldNotAllocatePerDatagram()
    {
        streams.add(100, 7, LEADER);
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        assertTrue(receive());
        final long before = threads.getCurrentThreadAllocatedBytes();
        assertTrue(receive());
        final long allocated = threads.getCurrentThreadAllocatedBytes() - before;

        assertTrue(allocated < DATAGRAMS, allocated + " bytes allocated for " + DATAGRAMS + " datagrams");
    }

    private boolean receive()
    {
        boolean isKnown = true;
        for (int i = 0; i < DATAGRAMS; i++)
        {
            isKnown &= streams.contains(100, 7, LEADER);
        }
        return isKnown;
    }

    @Test
    void shouldForgetTheOldestSourceOfAStream()
    {
        for (int port = 1; port <= 100; port++)
        {
            streams.add(1, 1, new InetSocketAddress("127.0.0.1", port));
        }

        assertTrue(streams.contains(1, 1, new InetSocketAddress("127.0.0.1", 100)));
        assertFalse(streams.contains(1, 1, new InetSocketAddress("127.0.0.1", 1)));
    }
}

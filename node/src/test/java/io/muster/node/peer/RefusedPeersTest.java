package io.muster.node.peer;

import io.muster.node.status.Counters;
import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.Test;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class RefusedPeersTest
{
    private static final long TEN_SECONDS_NS = TimeUnit.SECONDS.toNanos(10);

    private final List<String> warnings = new ArrayList<>();
    private final CachedNanoClock clock = new CachedNanoClock();
    private final RefusedPeers refused = new RefusedPeers(new Counters(), clock, warnings::add);

    @Test
    void shouldWriteOneLineInTenSeconds()
    {
        refuseAt(0);
        refuseAt(TEN_SECONDS_NS - 1);
        assertEquals(1, warnings.size());

        refuseAt(TEN_SECONDS_NS);

        assertEquals(2, warnings.size());
        assertTrue(warnings.get(1).endsWith("attempts since the last report: 2"), warnings::toString);
    }

    private void refuseAt(final long nowNs)
    {
        clock.update(nowNs);
        refused.onUnsignedStream(new InetSocketAddress("127.0.0.1", 4_000), 7, "127.0.0.1:4001");
    }
}

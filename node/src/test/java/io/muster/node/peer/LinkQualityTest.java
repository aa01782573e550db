package io.muster.node.peer;

import io.muster.node.status.Counters;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class LinkQualityTest
{
    private static final long MS = 1_000_000;

    private final Counters counters = new Counters();
    private final LinkQuality quality = new LinkQuality(counters);

    @Test
    void shouldReportTheRoundTripAndTheShareOfProbesWithoutAReply()
    {
        int probes = 0;
        for (long nowNs = MS; probes <= 400; nowNs += 100 * MS)
        {
            if (quality.takeProbe(nowNs) && probes++ % 20 != 1)
            {
                quality.onReply(nowNs, nowNs + 80 * MS);
            }
        }

        assertEquals(80_000, counters.value("link_round_trip_us"));
        assertEquals(50_000, counters.value("link_loss_ppm"), 200);
    }

    @Test
    void shouldNotTakeAPauseForTheRoundTrip()
    {
        assertTrue(quality.takeProbe(MS));
        quality.onReply(MS, 81 * MS);
        assertFalse(quality.takeProbe(100 * MS));
        assertTrue(quality.takeProbe(300 * MS));
        quality.onReply(300 * MS, 1_180 * MS);

        assertEquals(180_000, counters.value("link_round_trip_us"));
    }
}

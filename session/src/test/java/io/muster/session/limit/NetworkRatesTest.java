package io.muster.session.limit;

import io.muster.node.limit.RateLimit;
import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class NetworkRatesTest
{
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private final NetworkRates rates = new NetworkRates(RateLimit.perSecond(1));

    @Test
    void shouldLimitEachNetworkByItself()
    {
        assertTrue(rates.take(7, 0));
        assertTrue(rates.take(7, 0));
        assertFalse(rates.take(7, 0));
        assertTrue(rates.take(8, 0));
        assertTrue(rates.take(7, SECOND_NS));
        assertFalse(rates.take(7, SECOND_NS));
    }

    /** An attacker may have millions of IPv6 networks, one after another. */
    @Test
    void shouldForgetNetworksBelowTheirRate()
    {
        for (int network = 0; network < 100_000; network++)
        {
            assertTrue(rates.take(network, network * SECOND_NS / 100));
        }
        assertTrue(rates.size() < 2_000, rates.size() + " networks");
    }
}

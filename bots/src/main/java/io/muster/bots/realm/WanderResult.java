package io.muster.bots.realm;

import java.util.List;
import java.util.Locale;

/**
 * The result of a run of {@link Wanderers}.
 *
 * @param transfers  arrivals in another area.
 * @param returns    transfers that have ended in the former seat.
 * @param p50Ms      from the step into a gate to the first event of the next area.
 * @param violations the first promises that were broken.
 */
public record WanderResult(int bots, int transfers, int returns, double p50Ms, double p99Ms, List<String> violations)
{
    /** Returns the result in words. */
    public String sentence()
    {
        return String.format(Locale.ROOT, "%,d bots made %,d transfers and returned %,d times. From a gate to the" +
            " next area: p50 %.0f ms, p99 %.0f ms. %s", bots, transfers, returns, p50Ms, p99Ms, violations.isEmpty() ?
            "Each bot had one seat, and no gem was lost or doubled." : "FAILED: " + String.join("; ", violations));
    }
}

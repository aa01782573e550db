package io.muster.admin.monitor;

import java.util.List;
import java.util.stream.IntStream;

/** Rates and percentiles between two readings, in the order of {@link #NAMES}. An unknown value is NaN. */
record RateSample(long timeMs, double[] values)
{
    static final List<String> NAMES = List.of("players", "away", "instances", "commands", "packetsIn", "packetsOut",
        "tickLateMs", "p50Ms", "p99Ms", "p999Ms", "maxMs");

    double value(final String name)
    {
        return values[NAMES.indexOf(name)];
    }

    /** Returns the higher of each pair of values, at the time of the later sample. */
    RateSample max(final RateSample later)
    {
        return new RateSample(later.timeMs, IntStream.range(0, values.length)
            .mapToDouble((i) -> Double.isNaN(values[i]) || later.values[i] > values[i] ? later.values[i] : values[i])
            .toArray());
    }

    /** Returns a value for JSON, which has no NaN. */
    Double rounded(final String name)
    {
        return Double.isNaN(value(name)) ? null : Math.round(value(name) * 100) / 100.0;
    }
}

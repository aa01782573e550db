package io.muster.failover.fault.soak;

import java.util.ArrayList;
import java.util.List;

/** The samples of one resource of one process, which show whether it grows without a bound. */
final class Growth
{
    /** Ten minutes of samples. In a shorter run, caches and files have not reached their limits. */
    static final int SAMPLES_MIN = 120;

    private static final int QUARTERS = 4;
    private static final double RISE_MAX = 1.5;
    /** A steady leak that exceeds the other limit adds at least a fifth in each quarter. */
    private static final double QUARTER_RISE_MAX = 1.05;
    /** A low percentile leaves out garbage, and what a fault takes for a moment. */
    private static final int LOW_ONE_IN = 5;

    private final List<Double> samples = new ArrayList<>();

    void add(final double value)
    {
        samples.add(value);
    }

    /** Returns the level of each quarter of the run. */
    List<Double> levels()
    {
        final List<Double> levels = new ArrayList<>();
        for (int quarter = 0; quarter < QUARTERS && samples.size() >= QUARTERS; quarter++)
        {
            final List<Double> sorted = samples.subList(
                quarter * samples.size() / QUARTERS, (quarter + 1) * samples.size() / QUARTERS).stream().sorted()
                .toList();
            levels.add(sorted.get(sorted.size() / LOW_ONE_IN));
        }
        return levels;
    }

    /**
     * True if the level rises in each quarter, and by more than half from the second quarter to the last. One step,
     * such as a new segment of a log, is no trend.
     */
    boolean isUnbounded()
    {
        final List<Double> levels = levels();
        return samples.size() >= SAMPLES_MIN && levels.get(3) > RISE_MAX * levels.get(1) &&
            levels.get(3) > QUARTER_RISE_MAX * levels.get(2) && levels.get(2) > QUARTER_RISE_MAX * levels.get(1) &&
            levels.get(1) > levels.get(0);
    }
}

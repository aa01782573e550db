package io.muster.server.disk;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * The rate at which the room on a volume shrinks, over the last week in which the server ran.
 * <p>
 * The history has durations and differences, and no dates or totals. So a step of the clock, the time between two runs
 * and a budget that was changed between them are no part of it. A few of the largest differences in each direction
 * count only as much as the next largest: an import or a larger disk happens once, and is no trend.
 */
final class Growth
{
    static final long SAMPLE_MS_MIN = 15_000;

    private static final long SAMPLE_MS_MAX = TimeUnit.HOURS.toMillis(1);
    private static final long HISTORY_MS_MAX = TimeUnit.DAYS.toMillis(7);
    /** A new sample lasts for this part of the history, so that a young history has enough samples too. */
    private static final int SAMPLE_DIVISOR = 24;
    private static final int SAMPLES_MIN = 3;
    private static final int OUTLIERS_MAX = 4;
    private static final int SAMPLES_PER_OUTLIER = 6;

    private final List<Sample> samples = new ArrayList<>();
    private boolean hasBegun;
    private long beginMs;
    private long beginBytes;
    private long lastBytes;

    private record Sample(long ms, long bytes)
    {
    }

    /** @param text of {@link #toText}. Its damaged parts are passed over. */
    Growth(final String text)
    {
        for (final String sample : text.split(" "))
        {
            if (sample.matches("[1-9]\\d{0,11}:-?\\d{1,15}"))
            {
                samples.add(new Sample(Long.parseLong(sample.split(":")[0]), Long.parseLong(sample.split(":")[1])));
            }
        }
    }

    /**
     * Notes the present room.
     *
     * @param nowMs  of a monotonic clock.
     * @param isStep true if the change since the last call is known to be no trend.
     * @return true if the history has changed.
     */
    boolean add(final long nowMs, final long roomBytes, final boolean isStep)
    {
        beginBytes += isStep ? roomBytes - lastBytes : 0;
        lastBytes = roomBytes;
        final long sampleMs = Math.max(SAMPLE_MS_MIN, Math.min(SAMPLE_MS_MAX, historyMs() / SAMPLE_DIVISOR));
        final boolean isComplete = hasBegun && nowMs - beginMs >= sampleMs;
        if (isComplete)
        {
            samples.add(new Sample(nowMs - beginMs, beginBytes - roomBytes));
            while (historyMs() > HISTORY_MS_MAX)
            {
                samples.remove(0);
            }
        }
        if (isComplete || !hasBegun)
        {
            hasBegun = true;
            beginMs = nowMs;
            beginBytes = roomBytes;
        }
        return isComplete;
    }

    long historyMs()
    {
        return samples.stream().mapToLong(Sample::ms).sum();
    }

    /** Returns the time for which some room lasts, which is infinite without growth; empty until it is measured. */
    OptionalDouble lastsMs(final long roomBytes)
    {
        if (samples.size() < SAMPLES_MIN)
        {
            return OptionalDouble.empty();
        }
        final long[] sorted = samples.stream().mapToLong(Sample::bytes).sorted().toArray();
        final int outliers = Math.min(OUTLIERS_MAX, 1 + sorted.length / SAMPLES_PER_OUTLIER);
        final long grown = LongStream.of(sorted)
            .map((bytes) -> Math.max(sorted[outliers], Math.min(sorted[sorted.length - 1 - outliers], bytes))).sum();
        return OptionalDouble.of(grown <= 0 ? Double.POSITIVE_INFINITY : (double)roomBytes * historyMs() / grown);
    }

    String toText()
    {
        return samples.stream().map((sample) -> sample.ms + ":" + sample.bytes).collect(Collectors.joining(" "));
    }
}

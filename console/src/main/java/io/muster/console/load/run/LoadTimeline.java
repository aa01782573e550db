package io.muster.console.load.run;

import com.fasterxml.jackson.annotation.JsonAutoDetect;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Measurements in steps of the wall clock. A step is a power of two in seconds and begins at a multiple of its length,
 * so the steps of any two timelines fit into each other.
 */
@JsonAutoDetect(fieldVisibility = JsonAutoDetect.Visibility.ANY)
public final class LoadTimeline
{
    /** With more steps their length doubles, so a day needs no more memory than ten minutes. */
    public static final int STEPS_MAX = 600;

    private TreeMap<Long, Measurements> steps = new TreeMap<>();
    private long stepS = 1;
    private long fromS = Long.MAX_VALUE;
    private long untilS;

    /** Adds the measurements of one second. */
    public void add(final long epochS, final Measurements measurements)
    {
        extend(epochS, epochS + 1, stepS);
        merge(epochS, measurements);
    }

    /** Adds the measurements of another process. */
    public void add(final LoadTimeline other)
    {
        extend(other.fromS, other.untilS, other.stepS);
        other.steps.forEach(this::merge);
    }

    private void extend(final long otherFromS, final long otherUntilS, final long stepMinS)
    {
        fromS = Math.min(fromS, otherFromS);
        untilS = Math.max(untilS, otherUntilS);
        while (stepS < stepMinS || (untilS - 1) / stepS - fromS / stepS >= STEPS_MAX)
        {
            final Map<Long, Measurements> shorter = steps;
            steps = new TreeMap<>();
            stepS = Math.multiplyExact(stepS, 2);
            shorter.forEach(this::merge);
        }
    }

    private void merge(final long epochS, final Measurements measurements)
    {
        steps.computeIfAbsent(epochS - epochS % stepS, (absent) -> Measurements.empty()).add(measurements);
    }

    /** Returns the first measured second. */
    public long fromS()
    {
        return fromS;
    }

    /** Returns the measured time; 0 without measurements. */
    public long seconds()
    {
        return Math.max(0, untilS - fromS);
    }

    public long stepS()
    {
        return stepS;
    }

    /**
     * One step.
     *
     * @param offsetS its start, since the first measured second.
     * @param seconds its measured time. The first and the last step may be shorter than the others.
     */
    public record TimelineStep(long offsetS, long seconds, Measurements values)
    {
    }

    /** Returns all steps in order, including those without measurements. */
    public List<TimelineStep> steps()
    {
        final List<TimelineStep> all = new ArrayList<>();
        for (long atS = fromS - fromS % stepS; atS < untilS; atS += stepS)
        {
            final long startS = Math.max(atS, fromS);
            all.add(new TimelineStep(
                startS - fromS, Math.min(atS + stepS, untilS) - startS, steps.getOrDefault(atS, Measurements.empty())));
        }
        return all;
    }

    /** Returns the sum of all steps. */
    public Measurements total()
    {
        final Measurements total = Measurements.empty();
        steps.values().forEach(total::add);
        return total;
    }
}

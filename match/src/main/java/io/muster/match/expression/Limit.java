package io.muster.match.expression;

import java.util.Arrays;
import java.util.Set;
import java.util.TreeMap;

/** A number of a rule set that expansions change with the age of a match. */
public final class Limit
{
    private final TreeMap<Long, Double> steps = new TreeMap<>();
    private double[] byStage;

    public Limit(final double initial)
    {
        steps.put(0L, initial);
    }

    /** Sets the value from an age on. */
    public void expand(final long ageMs, final double value)
    {
        steps.put(ageMs, value);
    }

    public Set<Long> agesMs()
    {
        return steps.keySet();
    }

    public double atAge(final long ageMs)
    {
        return steps.floorEntry(ageMs).getValue();
    }

    /**
     * Prepares {@link #at}.
     *
     * @param stagesMs all ages at which any limit of the rule set changes.
     */
    public void compile(final long[] stagesMs)
    {
        byStage = Arrays.stream(stagesMs).mapToDouble(this::atAge).toArray();
    }

    public double at(final int stage)
    {
        return byStage[stage];
    }
}

package io.muster.match.rule;

import io.muster.match.expression.Values;
import io.muster.match.ticket.Attribute;
import io.muster.match.ticket.Lineup;

/** The test of a rule. A stage selects the limits for the age of the match. Limits are inclusive. */
public interface Condition
{
    /** Absorbs the rounding of decimal fractions, so that 0.4 - 0.1 is at most 0.3. */
    double TOLERANCE = 1e-9;

    /**
     * Tests a lineup.
     *
     * @param isComplete false if players may be added. Then the result is false only if no addition can help.
     */
    boolean test(Lineup lineup, int stage, boolean isComplete);

    /** Returns what was measured and what is allowed. */
    String describe(Lineup lineup, int stage);

    /** Returns the largest difference of an attribute between two tickets of a match. */
    default double reach(final Attribute attribute, final int stage)
    {
        return Double.POSITIVE_INFINITY;
    }

    /** Returns a description of the values between two limits, which may be infinite. */
    static String allowed(final double min, final double max)
    {
        final boolean hasMin = min > 0;
        return "allowed " + (max == Double.POSITIVE_INFINITY ? "at least " + Values.format(min) : !hasMin ? "at most " +
            Values.format(max) : min == max ? "exactly " + Values.format(min) :
            Values.format(min) + " to " + Values.format(max));
    }
}

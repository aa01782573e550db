package io.muster.failover.simulation.runtime;

/** Thrown if an invariant does not hold. */
public final class InvariantViolation extends RuntimeException
{
    private static final long serialVersionUID = 1;

    private final String invariant;

    public InvariantViolation(final String invariant, final String sentence)
    {
        super(invariant + ": " + sentence);
        this.invariant = invariant;
    }

    /** Throws a violation unless a condition holds. */
    public static void check(final boolean holds, final String invariant, final String otherwise)
    {
        if (!holds)
        {
            throw new InvariantViolation(invariant, otherwise);
        }
    }

    /** Name of the invariant. */
    public String invariant()
    {
        return invariant;
    }
}

package io.muster.failover.simulation.runtime;

import java.util.SplittableRandom;

/** A seeded random generator for one purpose, so that an additional draw for one purpose changes no other. */
public final class SeededRandom
{
    private static final int PER_MILLE = 1_000;

    private final SplittableRandom random;

    public SeededRandom(final long seed)
    {
        this(new SplittableRandom(seed));
    }

    private SeededRandom(final SplittableRandom random)
    {
        this.random = random;
    }

    /** Returns a generator for another purpose. */
    public SeededRandom split()
    {
        return new SeededRandom(random.split());
    }

    /** Returns a number from 0 up to the bound, exclusive. */
    public int below(final int bound)
    {
        return random.nextInt(bound);
    }

    /** Returns a number in a range; the upper bound is exclusive. */
    public long between(final long from, final long to)
    {
        return from >= to ? from : random.nextLong(from, to);
    }

    /** Returns true with a probability in thousandths. */
    public boolean perMille(final int times)
    {
        return times > 0 && random.nextInt(PER_MILLE) < times;
    }

    /** Returns any number. */
    public long any()
    {
        return random.nextLong();
    }
}

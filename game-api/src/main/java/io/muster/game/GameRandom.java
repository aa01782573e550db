package io.muster.game;

/**
 * A small deterministic random number generator (SplitMix64): the same seed gives the same numbers on every machine.
 * Not for cryptography.
 */
public final class GameRandom
{
    private long state;
    @SuppressWarnings("deprecation")
    private Dice dice;

    /** Creates a generator with a seed. */
    public GameRandom(final long seed)
    {
        state = seed;
    }

    /** Returns the next number, any of 2^64. */
    public long nextLong()
    {
        state += 0x9E3779B97F4A7C15L;
        long mixed = state;
        mixed = (mixed ^ (mixed >>> 30)) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
        return mixed ^ (mixed >>> 31);
    }

    /**
     * Returns a number from 0 to {@code bound} - 1. All are equally likely to within 1 in 2^32.
     *
     * @throws IllegalArgumentException when the bound is not positive.
     */
    public int nextInt(final int bound)
    {
        if (bound < 1)
        {
            throw new IllegalArgumentException("the bound must be positive, not " + bound);
        }
        return (int)(((nextLong() >>> 32) * bound) >>> 32);
    }

    /** For the host: returns the state from which {@link #restore} continues the sequence; at first it is the seed. */
    public long state()
    {
        return state;
    }

    /** For the host: continues the sequence from a {@link #state()}. */
    public void restore(final long newState)
    {
        state = newState;
    }

    /** Returns the view for {@link LegacyStage#dice}. It is created once, so that a game's calls allocate nothing. */
    @SuppressWarnings("deprecation")
    Dice dice()
    {
        if (dice == null)
        {
            dice = new Dice(this);
        }
        return dice;
    }
}

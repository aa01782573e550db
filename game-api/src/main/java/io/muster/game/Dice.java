package io.muster.game;

/**
 * The random numbers of release 022749e: a view of a {@link GameRandom}.
 *
 * @deprecated use {@link GameRandom}, which gives the same numbers.
 */
@Deprecated
public final class Dice
{
    private final GameRandom random;

    public Dice(final long seed)
    {
        this(new GameRandom(seed));
    }

    Dice(final GameRandom random)
    {
        this.random = random;
    }

    /** See {@link GameRandom#nextLong}. */
    public long next()
    {
        return random.nextLong();
    }

    /** See {@link GameRandom#nextInt}. */
    public int below(final int bound)
    {
        return random.nextInt(bound);
    }

    public long state()
    {
        return random.state();
    }

    public void restore(final long state)
    {
        random.restore(state);
    }
}

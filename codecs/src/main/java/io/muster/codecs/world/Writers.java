package io.muster.codecs.world;

import io.muster.codecs.match.TextHash;

/**
 * The ids of writers. A seat writes under its fence, which is positive. The three highest bits keep all other writers
 * apart, so that a player cannot use up the write id of a game or an operator.
 */
public final class Writers
{
    private static final int KIND_SHIFT = 61;
    private static final long PLAYER = 4;
    private static final long OPERATOR = 5;
    private static final long RATINGS = 6;
    private static final long WORLD = 7;

    private Writers()
    {
    }

    /** Returns the writer for a number that a player's client has drawn. */
    public static long ofPlayer(final long number)
    {
        return of(PLAYER, number);
    }

    /** Returns the writer for the hash of an operator's idempotency key. */
    public static long ofOperator(final long keyHash)
    {
        return of(OPERATOR, keyHash);
    }

    /** Returns the writer for a number that a match node has chosen. */
    public static long ofRatings(final long number)
    {
        return of(RATINGS, number);
    }

    /** Returns the writer for a number that a world node has chosen. */
    public static long ofWorld(final long number)
    {
        return of(WORLD, number);
    }

    /** Returns the writer whose last number is the fence of the last seat whose game watches the balances. */
    public static long ofWatchingSeats()
    {
        return ofWorld(TextHash.of("watching seats"));
    }

    private static long of(final long kind, final long number)
    {
        return kind << KIND_SHIFT | number & (1L << KIND_SHIFT) - 1;
    }
}

package io.muster.game;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A deterministic random number generator, which gives the same numbers on every machine.
 * <p>
 * A game node gives the generator of each new instance a secret key. The numbers are then the
 * key stream of ChaCha20, and players cannot compute any number from the others.
 * <p>
 * A generator without a key is SplitMix64, where a few numbers reveal all others. So draw hidden values from
 * {@link Stage#random()}, and not from a generator of your own.
 */
public final class GameRandom
{
    /** Length of a key. */
    public static final int KEY_BYTES = 32;

    private static final DirectBuffer NO_KEY = new UnsafeBuffer(new byte[0]);

    private DirectBuffer key = NO_KEY;
    /** Null without a key. */
    private ChaCha20 stream;
    private long state;
    /** Always null. The snapshots of typed games that keep a generator have a place for each of its fields. */
    private Object dice;

    /** Creates a generator with a seed, and without a key. */
    public GameRandom(final long seed)
    {
        state = seed;
    }

    /** Returns the next number, any of 2^64. */
    public long nextLong()
    {
        if (stream != null)
        {
            return stream.at(state++);
        }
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

    /**
     * For the host: returns the state from which {@link #restore} continues the sequence; at first it is the seed.
     * Under a key the state is a counter, which gives the same numbers only with the same key.
     */
    public long state()
    {
        return state;
    }

    /** For the host: continues the sequence from a {@link #state()}. */
    public void restore(final long newState)
    {
        state = newState;
    }

    /** For the host: returns the key as a whole buffer, which is empty if there is none. Never send it to players. */
    public DirectBuffer key()
    {
        return key;
    }

    /**
     * For the host: sets the key, and keeps the {@link #state()}.
     *
     * @param newKey a whole buffer, which is copied: {@link #KEY_BYTES} secret bytes, or empty for no key.
     * @throws IllegalArgumentException when the key has another length.
     */
    public void useKey(final DirectBuffer newKey)
    {
        if (newKey.capacity() != 0 && newKey.capacity() != KEY_BYTES)
        {
            throw new IllegalArgumentException("a key has " + KEY_BYTES + " bytes, not " + newKey.capacity());
        }
        key = BufferCopies.of(newKey, 0, newKey.capacity());
        stream = key.capacity() == 0 ? null : new ChaCha20(key);
    }
}

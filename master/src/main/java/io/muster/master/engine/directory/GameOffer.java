package io.muster.master.engine.directory;

import io.muster.codecs.GameTypes;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A game type that a game node runs.
 *
 * @param typeHead       first half of the game type, see {@link GameTypes}.
 * @param typeTail       second half.
 * @param seatsMin       minimum number of seats of an instance.
 * @param seatsMax       maximum number of seats, which is also the default.
 * @param startTimeoutMs time to start an instance; 0: the master's general timeout.
 */
public record GameOffer(long typeHead, long typeTail, int seatsMin, int seatsMax, int startTimeoutMs)
{
    /** Maximum start timeout. Beyond it the registration is refused with REGISTRATION_MALFORMED. */
    public static final int START_TIMEOUT_MS_MAX = 600_000;

    /** Maximum number of seats of any instance. */
    public static final int SEATS_MAX = 200;

    /** Creates an offer from the {@link GameTypes#LENGTH} bytes of a game type in a message. */
    public static GameOffer of(
        final byte[] gameType, final int seatsMin, final int seatsMax, final int startTimeoutMs)
    {
        final UnsafeBuffer type = new UnsafeBuffer(gameType);
        return new GameOffer(GameTypes.head(type, 0), GameTypes.tail(type, 0), seatsMin, seatsMax, startTimeoutMs);
    }

    /** Returns the game type as bytes, as in messages. */
    public byte[] gameType()
    {
        final UnsafeBuffer type = new UnsafeBuffer(new byte[GameTypes.LENGTH]);
        GameTypes.put(type, 0, typeHead, typeTail);
        return type.byteArray();
    }

    /** True if this is the offer of a game type. */
    public boolean isOf(final long head, final long tail)
    {
        return typeHead == head && typeTail == tail;
    }

    /** Returns the number of seats for a requested number (0: the default), or 0 if the game does not allow it. */
    public int seatsFor(final int seatsAsked)
    {
        if (seatsAsked == 0)
        {
            return seatsMax;
        }
        return seatsAsked >= seatsMin && seatsAsked <= seatsMax ? seatsAsked : 0;
    }
}

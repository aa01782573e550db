package io.muster.failover.simulation.travel;

import io.muster.game.Player;
import org.agrona.DirectBuffer;

/**
 * The join data of a simulated traveller.
 *
 * @param targetId the instance for which a game has handed the user over; 0 in the data of a player.
 * @param nonce    tells two hand-overs apart.
 */
record Luggage(long userId, long targetId, int nonce)
{
    /** Returns the luggage in some join data, or null. */
    static Luggage of(final DirectBuffer joinData)
    {
        return new Player(0, "", 0, 0, joinData).joinData(Luggage.class);
    }

    byte[] bytes()
    {
        final DirectBuffer data = Player.joinDataOf(this);
        final byte[] bytes = new byte[data.capacity()];
        data.getBytes(0, bytes);
        return bytes;
    }
}

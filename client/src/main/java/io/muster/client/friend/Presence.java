package io.muster.client.friend;

import io.muster.codecs.PresenceState;

/**
 * The presence of a friend, or of the player itself.
 *
 * @param state      INVISIBLE only for the player itself. A player that is AWAY may have a game too.
 * @param gameType   the game in which the account has a seat, or empty.
 * @param instanceId for {@code Player.join}; 0 unless the instance takes further players.
 */
public record Presence(PresenceState state, String gameType, long instanceId)
{
    /** The presence of an account that is offline, invisible, or no friend. */
    public static final Presence OFFLINE = new Presence(PresenceState.OFFLINE, "", 0);

    /** True if the account plays in an instance that takes further players. */
    public boolean isJoinable()
    {
        return instanceId != 0;
    }
}

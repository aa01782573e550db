package io.muster.client.friend;

/** Receives the changes of a player's friends, also those that happened while the player was reconnecting. */
public interface FriendListener
{
    /** The list was loaded or has changed. This is the only sign of a removal, a declined request or a block. */
    default void onListChanged(final FriendList list)
    {
    }

    /** An account asks for a friendship. The first list reports the requests that were waiting. */
    default void onRequest(final long accountId)
    {
    }

    /** A friendship has begun, whichever side has accepted. */
    default void onFriendAdded(final long accountId)
    {
    }

    /** The presence of a friend or of the player itself is known now, or has changed. */
    default void onPresence(final long accountId, final Presence presence)
    {
    }
}

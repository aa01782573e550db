package io.muster.client.friend;

import io.muster.client.call.CallRefusedException;
import io.muster.codecs.PresenceState;

import java.util.concurrent.CompletableFuture;

/**
 * The friends, blocks and presence of a player with an account.
 * <p>
 * A future completes during {@code Client.poll}, or fails with a {@link CallRefusedException}. Changes are applied in
 * their order and once, and each completes with the new list. A change waits for as long as the store is away. A change
 * whose result holds already succeeds and does nothing.
 */
public interface PlayerFriends
{
    /** Sets the listener, which receives the present list and then each change. It may be set before the login. */
    void listen(FriendListener listener);

    /** Reads the list. When the future completes, {@link #presenceOf} knows each friend. */
    CompletableFuture<FriendList> list();

    /** Returns the last presence of a friend or of the player, which stays up to date after any call of this facet. */
    Presence presenceOf(long accountId);

    /** Asks an account for a friendship. If that account has asked too, the two become friends. */
    CompletableFuture<FriendList> request(long accountId);

    /** Accepts a request. Fails with FRIEND_REQUEST_UNKNOWN if the request was withdrawn. */
    CompletableFuture<FriendList> accept(long accountId);

    /** Declines a request. */
    CompletableFuture<FriendList> decline(long accountId);

    /** Ends a friendship, or withdraws a request. */
    CompletableFuture<FriendList> remove(long accountId);

    /** Ends a friendship or a request, and stops the account's requests, invitations, messages and matches. */
    CompletableFuture<FriendList> block(long accountId);

    /** Ends a block. The earlier friendship does not return. */
    CompletableFuture<FriendList> unblock(long accountId);

    /**
     * Chooses how the player appears. A refusal goes to {@code PlayerListener.onRequestRefused}.
     *
     * @param status ONLINE, AWAY or INVISIBLE. AWAY ends with the logout, and INVISIBLE outlasts it.
     * @return the number of the request, or 0 if eight have no reply yet or the player is not logged in.
     * @throws IllegalArgumentException for any other state.
     */
    long setStatus(PresenceState status);
}

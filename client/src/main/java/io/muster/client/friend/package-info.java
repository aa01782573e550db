/**
 * Friends, blocks and presence. Applications use {@link io.muster.client.friend.PlayerFriends}.
 * <p>
 * The thread that polls the client owns everything.
 */
package io.muster.client.friend;

/**
 * Friends, requests and blocks. Each account has one document in the store, and a change of a pair of accounts is
 * atomic although no write spans two owners: see {@code FriendPairs}.
 * <p>
 * The agent's thread decodes the messages. The rest runs on the threads of the store, and never blocks.
 */
package io.muster.world.friend;

/**
 * Encodes the requests of a player to the master, and stores them until there is a reply.
 * <p>
 * Sends nothing itself: the player sends the message of a {@link io.muster.client.request.Request}. Owned by the thread
 * that polls the client.
 */
package io.muster.client.request;

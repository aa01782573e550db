/**
 * Rooms for a player: join or create, codes, spectating, and lists that are read once or watched. The thread of {@code
 * Client.poll} owns everything.
 */
package io.muster.client.room;

/**
 * Matchmaking for a player: its ticket, which the SDK submits again after each reconnect. The thread of {@code
 * Client.poll} owns everything.
 */
package io.muster.client.ticket;

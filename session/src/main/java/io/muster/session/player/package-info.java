/**
 * The state of all connected players, and the messages to them.
 * <pre>
 *   Players ──> Player ──> PendingRequest, Seat
 *   PlayerPublisher ──> ring ──> event loops ──> players
 * </pre>
 * Owned by the session agent's thread. Sends all messages of the schema from session to player except heartbeats, which
 * the event loops send. Contains no rules; the handlers in {@code io.muster.session} do.
 */
package io.muster.session.player;

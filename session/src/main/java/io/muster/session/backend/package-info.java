/**
 * The connections of a session node to the master, its replicas, and the game nodes.
 * <pre>
 *   CommandPublisher, QueryPublisher, GameNodePublisher ──> Backend ──> BackendListener
 * </pre>
 * Sends the messages of the schema from session to master, replica and game. The dispatchers of {@code
 * io.muster.session} receive the replies. Owned by the session agent's thread. Never blocks, never allocates per
 * message, and never loses a command: one that cannot be sent is retried in order.
 */
package io.muster.session.backend;

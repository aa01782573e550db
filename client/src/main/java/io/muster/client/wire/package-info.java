/**
 * TCP connections to session nodes, which carry frames without decoding their messages.
 * <pre>
 *   SessionPublisher ──► Connection ══► socket ══► Connection ──► ConnectionListener
 * </pre>
 * Owned by the thread that polls the client. Applications need only {@link io.muster.client.wire.FrameListener}, which
 * receives the frames of a player.
 */
package io.muster.client.wire;

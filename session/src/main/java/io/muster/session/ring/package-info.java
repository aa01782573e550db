/**
 * The rings between event loops and the session agent, which share no other state.
 * <pre>
 *   event loops ──> InboundRing ──> agent         (one ring, many writers)
 *   event loop  <── OutboundRing <── OutboundRings (a ring and a wake-up for each loop)
 * </pre>
 * Both are bounded. If {@code InboundRing} is full, the event loops refuse frames. While an {@code OutboundRing} is
 * half full, the agent reads no packets of other nodes. If the ring fills up all the same, the agent drops outputs,
 * which the game node sends again, and closes connections that would miss any other message.
 * Each method documents the thread that calls it. Nothing here blocks or allocates.
 */
package io.muster.session.ring;

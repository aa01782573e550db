/**
 * Players that attack a cluster through its public ports. Other players must not notice them.
 * <pre>
 *   Fault ──► HostilePlayer ──► HostileSocket ──► session node
 * </pre>
 * Owned by the main thread of the drill. The attackers connect from another address than the other players, since
 * limits of an address must affect the attackers alone. They use little processor time, because all processes of a
 * drill share one machine.
 */
package io.muster.failover.fault.hostile;

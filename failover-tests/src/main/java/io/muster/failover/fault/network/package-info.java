/**
 * Faults of the network between the nodes, each of which has its own network namespace.
 * <p>
 * Owned by the main thread of the drill. No link stays blocked after an injection.
 */
package io.muster.failover.fault.network;

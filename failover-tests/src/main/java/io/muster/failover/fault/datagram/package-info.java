/** Faults of the datagrams of players. The thread of the drill injects them. */
package io.muster.failover.fault.datagram;

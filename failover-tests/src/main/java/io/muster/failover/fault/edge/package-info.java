/**
 * Environments at the edge of what clusters run in: small shared memory, small packets, IPv6 without IPv4, addresses
 * that change, machines that are suspended, and load balancers that restart.
 * <p>
 * Owned by the main thread of the drill. A load balancer has threads of its own, which forward the bytes of players.
 */
package io.muster.failover.fault.edge;

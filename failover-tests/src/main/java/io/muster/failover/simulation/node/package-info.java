/**
 * The nodes of a simulation: their real agents and links, on simulated connections. Owned by the one thread of the
 * simulation.
 */
package io.muster.failover.simulation.node;

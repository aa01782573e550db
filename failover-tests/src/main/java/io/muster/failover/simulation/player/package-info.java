/**
 * The players of a simulation: state machines that exchange frames with simulated session nodes, and record in ledgers
 * what they receive. Owned by the one thread of the simulation.
 */
package io.muster.failover.simulation.player;

/**
 * The basis of a simulation: virtual time, seeded randomness, processes and the network between them. Owned by the one
 * thread of the simulation; there is no other clock or randomness, and no I/O.
 */
package io.muster.failover.simulation.runtime;

/**
 * Matchmaking as a feature of the simulated world: real match nodes, the tickets of the SDK, and their invariants.
 * Owned by the one thread of the simulation.
 */
package io.muster.failover.simulation.match;

/**
 * Parties as a feature of the simulated world: the facet of the SDK, a game that declines players, and their
 * invariants. Owned by the one thread of the simulation.
 */
package io.muster.failover.simulation.party;

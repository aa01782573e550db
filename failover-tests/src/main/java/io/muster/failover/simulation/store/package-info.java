/**
 * The store as a feature of the simulated world: real world nodes over a store in memory, the real spools of the game
 * nodes, players with accounts, a game that saves, and their invariants. Owned by the one thread of the simulation.
 */
package io.muster.failover.simulation.store;

/** Leaderboards in the simulated world, with their invariants. Owned by the thread of the simulation. */
package io.muster.failover.simulation.leaderboard;

/** Guilds in the simulated world: the actions of their players, and their invariants. One thread runs everything. */
package io.muster.failover.simulation.guild;

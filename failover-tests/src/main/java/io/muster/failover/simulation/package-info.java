/**
 * A simulation of a whole system in one thread: the real engine on three replicas, the real nodes, a simulated log,
 * network and clock, and simulated players, games and faults, all from one seed.
 * <p>
 * In the first phase there are faults, and no acknowledged operation may be lost, duplicated or reordered. In the
 * second phase there are none, and all parts must converge. {@code SimulationRunner} runs seeds on several threads;
 * each
 * simulation is owned by one of them.
 */
package io.muster.failover.simulation;

/**
 * Round trips of simulated players before and during a fault.
 * <p>
 * Owned by the thread that polls a {@link io.muster.client.simulation.PlayerSimulation}.
 */
package io.muster.client.simulation.phase;

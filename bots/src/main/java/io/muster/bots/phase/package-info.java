/**
 * Round trips of simulated players before and during a fault.
 * <p>
 * Owned by the thread that polls a {@link io.muster.bots.PlayerSimulation}.
 */
package io.muster.bots.phase;

/**
 * The one simulated world, in which plans and scripts run, and the interface by which a feature joins it. Owned by the
 * one thread of the simulation.
 */
package io.muster.failover.simulation.world;

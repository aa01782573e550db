/** Deployments, trials and rollbacks in the simulated world. Owned by the thread of the simulation. */
package io.muster.failover.simulation.version;

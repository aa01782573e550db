/** Worlds in which game nodes reach only their players. One thread runs a simulation. */
package io.muster.failover.simulation.isolation;

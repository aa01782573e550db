/** Worlds in which operators keep draining and restarting nodes. One thread runs a simulation. */
package io.muster.failover.simulation.operator;

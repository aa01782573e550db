/** Worlds in which operators keep draining and restarting nodes. */
package io.muster.failover.simulation.operator;

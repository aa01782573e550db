/**
 * The fields of the master's events as numbers, so that events of the model and of the engine can be compared. One
 * thread runs a simulation.
 */
package io.muster.failover.simulation.event;

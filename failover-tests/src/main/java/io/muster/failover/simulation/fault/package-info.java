/**
 * The faults of a simulation. They are planned before it starts, so that a plan can be shrunk to the steps that a
 * failure needs. Owned by the one thread of the simulation.
 */
package io.muster.failover.simulation.fault;

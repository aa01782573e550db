/**
 * The invariants of a simulation, each in a small class whose name identifies a failure. {@code InvariantChecker}
 * passes every
 * event to them. Owned by the one thread of the simulation.
 */
package io.muster.failover.simulation.invariant;

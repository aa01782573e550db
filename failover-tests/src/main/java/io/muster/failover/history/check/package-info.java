/**
 * Checkers of histories, which have each operation of a client with its result, its times and its log position.
 * <p>
 * {@link io.muster.failover.history.check.PositionReplay} relies on the log positions, and checks rules over many keys.
 * {@link io.muster.failover.history.check.LinearizabilitySearch} relies on the clients' clocks only, and checks one key
 * at a time. {@link
 * io.muster.failover.history.check.FinalState} compares the final state. They are pure functions, on any thread.
 */
package io.muster.failover.history.check;

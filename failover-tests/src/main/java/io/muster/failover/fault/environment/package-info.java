/**
 * The environment of faults: a cluster of real processes, and the means to disturb it.
 * <pre>
 *     final LocalNode leader = cluster.awaitLeader();
 *     cluster.pause(leader);
 *     cluster.awaitLeaderOtherThan(leader);
 *     cluster.resume(leader);
 *     cluster.awaitWhole();
 * </pre>
 * Owned by the main thread of the drill. It ends only processes that it has started, and leaves no namespace or mount
 * behind.
 */
package io.muster.failover.fault.environment;

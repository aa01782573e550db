/**
 * The clusters whose leader changes in {@code bench failover} and {@code bench handover}: Muster, and raw Aeron Cluster
 * with an echo service. Each has a load that never pauses.
 * <p>
 * The thread of {@code LoadThread} drives the load and the players, and records the gaps. All other methods belong to
 * the main thread.
 */
package io.muster.failover.bench.cluster;

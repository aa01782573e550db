/**
 * {@code bench failover}: measures how long no reply arrives after the leader is killed, beside raw Aeron Cluster in
 * the same run, and what it costs to reply only after a second replica has applied the command with the same result.
 * <p>
 * One thread, that of {@code LoadThread}, drives the load and the players, and records the gaps; the main thread kills,
 * waits and restarts.
 */
package io.muster.failover.bench;

/**
 * Tests of whole clusters: real processes on the loopback interface, simulated players, and nodes that are killed.
 * <p>
 * Each test class starts its own cluster, with its own ports and directory, and removes both. The ledgers of the
 * players check what the players receive. Tests do not sleep: they await conditions, with a deadline.
 */
package io.muster.failover;

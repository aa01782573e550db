/**
 * A whole cluster on this machine: masters and the other kinds of nodes, each in its own process on loopback.
 * <pre>
 *   demo, up, failover-tests ──> LocalCluster ──> LocalNode ──> a JVM with a node's main class
 *                                     │                            │ log file: the `ready` line
 *                                     └── StatusClient ◄───────────┘ HTTP: who leads, positions, counts
 * </pre>
 * Reads the nodes' `ready` lines, exits and status pages. Writes configuration files and sends signals.
 * <p>
 * Owned by the thread that created the {@link io.muster.operations.local.LocalCluster}; the shutdown hook only kills.
 * <p>
 * Never calls the code of a node in this process, never stops a process that it did not start, and leaves none running.
 */
package io.muster.operations.local;

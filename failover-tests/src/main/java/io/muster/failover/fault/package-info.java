/**
 * Faults: real failures of real processes while players play, each with evidence that it had an effect.
 * <pre>
 *   drill ──► FaultRun ──► Fault ──► FaultyCluster ──► processes, namespaces, file systems
 *      │         └──► evidence, or {@code IneffectiveFaultException}
 *      └──► ledgers of the players, digests of the replicas, logs of the nodes: the verdict
 * </pre>
 * Owned by the main thread of the drill. The verdict never relies on what a server reports of itself alone, and a fault
 * without an effect never counts.
 */
package io.muster.failover.fault;

/**
 * One replica of the master: the engine and its input and output.
 * <pre>
 *   the log ──> MasterService ──> engine ──> outboxes ──> EventSender ──> nodes        (on the leader)
 *                     │             └──────────────────> QueryServer ──> session nodes
 *                     └──> Witness <── WitnessChannel <──> the other replicas
 * </pre>
 * Receives command batches through the log, queries, and positions with digests from the other replicas. Sends event
 * batches, query results, and its own positions with digests. The clustered service's thread owns everything here
 * except the startup ({@code MasterNode}, {@code Replica}).
 * <p>
 * Only entries of the log change the engine, and nothing is sent before a majority has the same result. Frames
 * that are refused or dropped here never become replicated state.
 */
package io.muster.master;

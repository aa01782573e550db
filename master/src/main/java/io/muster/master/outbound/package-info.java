/**
 * Output of a replica to the nodes: the events of their outboxes, and query results.
 * <p>
 * Receives queries; sends EventBatch, LeaderTerm and the results. The service's thread owns everything here. Nothing is
 * sent before another replica has the same result, and nothing here changes the engine.
 */
package io.muster.master.outbound;

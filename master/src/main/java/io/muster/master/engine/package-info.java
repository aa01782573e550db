/**
 * The master's state machine without the cluster. {@link io.muster.master.engine.Engine} is its only entry point.
 * <pre>
 *   log ──> Engine ──> CommandDispatcher ──> RequestDispatcher      one switch each: entries, commands, requests
 *              │         ├──> command, seat: the core ──> directory: nodes, users, instances
 *              │         │         └──> feature: notifications, in a fixed order
 *              │         ├──> match, operation: one package for each feature, with its tables
 *              │         └──> event: mailboxes of users, outboxes of nodes ──> (sent by the replica)
 *              ├──> snapshot: the whole state, in slot order
 *              └──> queries: read-only
 * </pre>
 * Receives CommandBatch and ticks from the log, and queries. Sends events into the outboxes, and results.
 * <p>
 * The clustered service's thread owns everything here. With the same log every replica has the same state and sends the
 * same events in the same order. Code in this package therefore never reads a clock, never iterates a hash map, never
 * does I/O, and allocates nothing in steady state.
 */
package io.muster.master.engine;

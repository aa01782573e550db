/**
 * Starts, stops and restarts nodes: one of them, or one after the other in a roll.
 * <pre>
 *   start, stop, restart, roll ──> NodeSteps ──> NodeControl ──> the host agent of the node
 *                                     └────────> status pages and probes: may the next step begin?
 * </pre>
 * Everything runs on the calling thread.
 */
package io.muster.operations.operate.node;

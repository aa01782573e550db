/**
 * The host agent: it starts, stops and restarts the processes of one machine. {@code muster up} starts one, and {@code
 * muster host} runs one in production.
 * <pre>
 *   start, stop, restart, roll ──> HostClient ══HTTP══> HostAgent ──> HostedProcess ──> a node
 *                                                          │ host.json: which processes there are
 *                                                          │ cluster.json: which ones run
 *                                                          └ host-audit.jsonl: what was requested and done
 * </pre>
 * The main thread of the agent's process owns the processes. The threads of its HTTP server take turns with it.
 */
package io.muster.operations.host;

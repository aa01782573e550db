/**
 * {@code muster bench capture}: the cost of capture on a session node and a game node, off and on in turns.
 * <pre>
 *   EchoPlayers ══TCP══> session node ══UDP══> game node: Echo        one process, this one
 *                              │                   │
 *                        three masters, processes of their own
 * </pre>
 * The main thread owns the players, toggles capture, reads counters and allocations, and prints the result. The nodes
 * own their objects as usual; capture writes to a temporary directory.
 */
package io.muster.benchmarks.capture;

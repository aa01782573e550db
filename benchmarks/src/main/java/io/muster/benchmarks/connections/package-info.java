/**
 * {@code muster bench connections}: the memory and the latency of a session node with many connected players.
 * <pre>
 *   IdlePlayers, JoiningPlayers ──TCP──> session node          a process of its own, which measures its memory
 *                                              │
 *   game node: Echo ──────────────────── three masters         processes of their own
 * </pre>
 * The main thread owns all players. The game node runs in this process.
 */
package io.muster.benchmarks.connections;

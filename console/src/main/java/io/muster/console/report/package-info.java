/**
 * Reports a run of simulated players: a status line every second, the current leader, and a verdict as text and JSON.
 * <p>
 * Receives the players' results and the masters' status pages. Owned by the main thread. The verdict never relies on
 * the reports of servers.
 */
package io.muster.console.report;

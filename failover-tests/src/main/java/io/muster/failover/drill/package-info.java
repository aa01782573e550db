/**
 * {@code ./muster drill}: injects one fault after another under load, and prints a table of the results.
 * <pre>
 *   Drill ──► FaultCatalog ──► FaultRun (cluster, players, injections) ──► DrillResult ──► DrillReport
 * </pre>
 * Owned by the main thread. A fault that this machine cannot inject is a row with the reason, never left out.
 */
package io.muster.failover.drill;

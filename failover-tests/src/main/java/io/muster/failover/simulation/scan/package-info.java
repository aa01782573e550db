/**
 * Reads all records of an engine by queries, through every index and page by page. Owned by the one thread of the
 * simulation.
 */
package io.muster.failover.simulation.scan;

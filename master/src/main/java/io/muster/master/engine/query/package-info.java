/**
 * Queries of a table: conditions, an order, a limit. They use the index that leads to the fewest records.
 * <p>
 * The thread that owns the table owns everything here. Nothing is changed.
 */
package io.muster.master.engine.query;

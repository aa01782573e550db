/**
 * Snapshots of the whole state, written and read record by record in slot order. The engine's thread owns everything
 * here. Indexes are not written, because they can be rebuilt from the records.
 */
package io.muster.master.engine.snapshot;

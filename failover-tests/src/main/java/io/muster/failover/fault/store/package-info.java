/**
 * Faults of world nodes and their databases. The players have accounts, and the ledger is part of the verdict.
 * <p>
 * Owned by the main thread of the drill. Every database is back after an injection.
 */
package io.muster.failover.fault.store;

/**
 * The store: documents and balances by owner, and their ledger. Any thread may call a
 * {@link io.muster.world.store.Store}, whose own threads use the databases. This package knows no messages.
 */
package io.muster.world.store;

/**
 * The store: documents, ordered lists and balances by owner, and their ledger. Any thread may call a
 * {@link io.muster.world.store.Store}, whose own threads use the databases. This package knows no messages.
 * <p>
 * The subclasses of {@code Operation} have the rules. The {@code Router} takes an operation from the lane of its owner
 * to a {@code Shard}, whose workers pass groups of operations to a {@code Backend}.
 */
package io.muster.world.store;

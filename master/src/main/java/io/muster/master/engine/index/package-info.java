/**
 * Indexes of a slab's records: by a unique number or text, by groups, by order, by tags.
 * <p>
 * The engine's thread owns them. Indexes contain slots, never objects. Hash tables are never iterated, so their order,
 * which may differ between replicas, has no effect.
 */
package io.muster.master.engine.index;

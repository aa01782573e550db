/**
 * The B+ tree of a sorted index. It knows keys and slots, but no records.
 * <p>
 * The engine's thread owns it.
 */
package io.muster.master.engine.index.tree;

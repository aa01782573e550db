/**
 * The game node's side of the store: it loads accounts before their joins, and sends the writes of games through the
 * spool to world nodes.
 * <p>
 * The spool's thread owns {@link io.muster.game.store.StoreAgent} and all that it uses; no other thread touches the
 * disk. A worker's thread owns its {@link io.muster.game.store.InstanceAccounts}. The game agent carries the packets.
 * They meet only in {@link io.muster.game.store.StoreChannel}. Loads and writes allocate; packets of play never come
 * here.
 */
package io.muster.game.store;

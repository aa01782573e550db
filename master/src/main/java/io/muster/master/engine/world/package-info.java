/**
 * The master's part of accounts and the store: the ids of the databases, the slot table, the collections, the fences,
 * and the users of accounts. All of it begins at feature level 5.
 * <p>
 * The engine's thread owns everything. The master never sees a document, a password or a token.
 */
package io.muster.master.engine.world;

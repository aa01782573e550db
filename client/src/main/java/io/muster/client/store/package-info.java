/**
 * The documents, balances and ratings that a player reads and writes. Applications start at {@link
 * io.muster.client.store.PlayerStore}. The thread that polls the client calls everything.
 */
package io.muster.client.store;

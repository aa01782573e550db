/**
 * Calls to world nodes, on which the facets for accounts and the store are built. Applications use only {@link
 * io.muster.client.call.CallRefusedException}. The thread that polls the client calls everything.
 */
package io.muster.client.call;

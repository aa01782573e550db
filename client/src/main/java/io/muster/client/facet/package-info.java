/**
 * The interfaces between a player and its facets. A facet is one feature of the SDK, such as {@code player.tickets()},
 * in a package of its own. Not for applications. The thread that polls the client calls everything.
 */
package io.muster.client.facet;

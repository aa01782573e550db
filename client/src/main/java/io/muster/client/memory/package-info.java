/**
 * Deprecated names of the classes in {@link io.muster.client.state}, to which they delegate. Not for applications.
 * Owned by the thread that calls them.
 */
package io.muster.client.memory;

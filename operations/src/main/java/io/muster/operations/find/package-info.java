/**
 * The query of {@code muster find}: it is parsed, sent to a replica, and its result is printed.
 * <p>
 * Owned by the calling thread.
 */
package io.muster.operations.find;

/**
 * The query of {@code muster find}: it is parsed, sent to a replica, and its result is printed.
 * <p>
 * Owned by the command's thread.
 */
package io.muster.console.find;

/**
 * Detects threads that hang.
 * <p>
 * Each {@link io.muster.node.watch.WatchedThread} belongs to the thread that it watches. Any thread may ask {@link
 * io.muster.node.watch.ThreadWatch} for a problem.
 */
package io.muster.node.watch;

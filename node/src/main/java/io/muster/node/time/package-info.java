/**
 * The time in which a process runs. Any thread may read {@link io.muster.node.time.RunClock}; only the thread of {@link
 * io.muster.node.time.PauseWatch} changes it.
 */
package io.muster.node.time;

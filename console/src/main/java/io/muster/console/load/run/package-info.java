/**
 * The measurements of one run of simulated players, and of the servers meanwhile.
 * <p>
 * Owned by the thread of the command. During a run, the threads of {@code ConcurrentRecorder} add to its timeline under
 * a lock.
 */
package io.muster.console.load.run;

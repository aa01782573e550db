/**
 * The commands that change the leader. They check the preconditions, ask for a confirmation, write the request into the
 * log and measure how long commands wait.
 * <p>
 * Each command runs on the console's main thread. {@code ControlProbe} has a thread of its own.
 */
package io.muster.console.operate.leader;

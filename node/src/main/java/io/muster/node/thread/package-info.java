/**
 * The threads of a process, and how they wait for work.
 * <pre>
 *   COMPACT   one duty cycle: media driver, its client, the agents of the node      ──┐ wake each other,
 *             other threads: workers, archive, clustered service                    ──┘ sleep without work
 *   SPREAD    a thread for each of them, which polls
 * </pre>
 * A thread of a compact process sleeps until a datagram arrives, another thread wakes it, or {@code node.idleMax} has
 * passed. Its idle strategy decides that; the agents do not know about it. {@code SleepLimit} has the cases in which
 * the driver's thread sleeps for longer.
 */
package io.muster.node.thread;

/**
 * The event stream: facts for the studio's own systems, as CloudEvents. Events first go to the store, which has a queue
 * for each sink. One world node ships the queues, so no event depends on the disk or the life of a world node.
 * <p>
 * Any thread may emit an event. The agent's thread hands events to the store, and each sink has a thread of its own.
 */
package io.muster.world.stream;

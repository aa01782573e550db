/**
 * Describes crashed instances for the master's list, and names the instance of a fatal fault. The thread that has
 * failed describes the crash and queues it. The game agent's thread takes it from the queue. Nothing here ends an
 * instance.
 */
package io.muster.game.crash;

/**
 * Mutes and reports. The master keeps the mutes, and the store keeps the queue of reports. The agent's thread calls the
 * methods that take a decoder; any thread may call the others, and none blocks.
 */
package io.muster.world.moderation;

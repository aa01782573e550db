/**
 * The drill of the template {@code dungeon}: a real game, with the bot script of its project. The thread of the drill
 * runs it, and each bot has a thread of its own.
 */
package io.muster.failover.fault.dungeon;

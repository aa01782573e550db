/** The drill of the template {@code dungeon}: a real game, with the bot script of its project. */
package io.muster.failover.fault.dungeon;

/**
 * Bots that follow a studio's script. A script blocks, so each has a thread of its own. That thread never touches the
 * SDK: {@link io.muster.bots.bot.BotLink} queues its actions for the thread that polls the simulation, and
 * publishes what the player has received. So a slow or endless script delays no other bot.
 */
package io.muster.bots.bot;

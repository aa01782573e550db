/**
 * Scripts for {@code muster bots --script}, with which a studio load-tests its own game. Each bot runs its
 * {@link io.muster.game.bot.BotScript} on a thread of its own, and only that thread may use the bot and its seats.
 */
package io.muster.game.bot;

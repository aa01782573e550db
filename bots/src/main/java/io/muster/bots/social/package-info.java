/**
 * The parties, guilds, chat and scores of simulated players, and the checks of what they receive. The thread that polls
 * the simulation owns everything.
 */
package io.muster.bots.social;

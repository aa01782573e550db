/**
 * Reads leaderboards for players, operators and web sites, and sends the changes of operators to the master. It also
 * computes the ends of seasons, stores closed seasons and grants their rewards. Messages arrive on the agent's thread.
 * Any thread may call the other methods, and none blocks.
 */
package io.muster.world.leaderboard;

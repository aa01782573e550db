/** Reads leaderboards through calls to world nodes. Owned by the thread that polls the client. */
package io.muster.client.leaderboard;

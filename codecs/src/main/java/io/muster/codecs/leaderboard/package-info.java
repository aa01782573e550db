/**
 * The limits of leaderboards, and the texts of schedules and rewards, which game nodes and world nodes both check. All
 * types are immutable, so any thread may use them.
 */
package io.muster.codecs.leaderboard;

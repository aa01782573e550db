/**
 * Leaderboards: their definitions, seasons and entries. Receives the scores of games and the changes of operators, and
 * asks a world node for the end of each season and for the storing of a closed season. It never reads a schedule or a
 * time zone. Owned by the engine's thread.
 */
package io.muster.master.engine.leaderboard;

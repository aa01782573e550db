package io.muster.console.demo;

/**
 * The settings of a demo.
 *
 * @param seconds     time during which the players start new games.
 * @param killAt      the second at which the leader is killed; 0: never.
 * @param killWorldAt the second at which a world node is killed; 0: never.
 * @param killGameAt  the second at which a game node is killed; 0: never.
 * @param promoteAt   the second at which another master is promoted; 0: never.
 * @param games       jars with additional games, in the format of the setting {@code game.jars}; may be empty.
 */
record DemoSettings(int players, int seconds, int killAt, int killWorldAt, int killGameAt, int promoteAt, String games)
{
}

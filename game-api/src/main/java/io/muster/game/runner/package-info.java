/**
 * The rules by which a host calls a game. A game node, a {@link io.muster.game.Rehearsal} and a replay share them.
 * <pre>
 *   host ──calls──> GameRunner ──methods──> Game
 *   host <──GameListener── GameRunner <──Stage── Game
 * </pre>
 * For hosts only; authors of games need nothing from here. The thread that runs an instance owns its runner. Only
 * {@link io.muster.game.runner.PreparedGame} is passed between threads, while its game loads.
 */
package io.muster.game.runner;

/**
 * Three sample games: Connect Four (turn-based), arena (20 ticks a second), and a lobby with chat (parameters, teams,
 * lost connections, timers, states, loading). Simulated players play the first two.
 * <p>
 * Connect Four and the arena use the messages of {@code samples.xml} as inputs and outputs, and allocate nothing while
 * they run. The lobby uses plain text. Each game is owned by the worker thread of its instance, and does not depend on
 * the host.
 */
package io.muster.game.samples;

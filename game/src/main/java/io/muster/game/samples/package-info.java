/**
 * Four sample games: Connect Four (turn-based), arena (20 ticks a second), a lobby with chat (parameters, teams, lost
 * connections, timers, states, loading), and a hall of heroes (documents, items, several characters of an account).
 * Simulated players play the first two, in which accounts earn {@link io.muster.game.samples.Coins}.
 * <p>
 * Connect Four and the arena use the messages of {@code samples.xml} as inputs and outputs, and allocate only for
 * coins. The lobby and the hall use plain text. Each game is owned by the worker thread of its instance, and does not
 * depend on the host.
 */
package io.muster.game.samples;

/**
 * Measurements of one worker for other threads: its progress, which stops while a game blocks it, and its slowest
 * games.
 * <p>
 * A worker's thread writes; the game agent and the status page read. Each class describes its synchronization.
 */
package io.muster.game.progress;

/**
 * Buffers for the unacknowledged outputs and states of players.
 * <p>
 * A worker's thread owns the objects of its instances. No class here sends anything or reads a clock.
 */
package io.muster.game.output;

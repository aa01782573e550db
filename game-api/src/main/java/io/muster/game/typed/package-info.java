/**
 * Typed games. An author declares state, inputs and events in plain Java, and an annotation processor generates the
 * {@link io.muster.game.GameType} with their codecs. The thread of the game owns everything.
 */
package io.muster.game.typed;

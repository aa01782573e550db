/**
 * Keeps saved games on the disk of a game node: for each instance a seed and the later steps, as a standby gets them.
 * See docs/internals/saved-games.md.
 * <p>
 * The saving thread owns {@link io.muster.game.saved.SaveAgent}, and no other thread touches the disk. The game agent
 * and the workers reach it only through {@link io.muster.game.saved.SaveChannel}. Each part allocates.
 */
package io.muster.game.saved;

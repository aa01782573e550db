/**
 * A co-op dungeon game: {@link Town} and {@link Dungeon} are its games, and {@link Camp} is its service. Muster calls
 * each instance from one thread. The edition turns on the safe rules of Muster for the whole project.
 */
@Edition(1)
package games.dungeon;

import io.muster.game.Edition;

/**
 * A co-op dungeon game: {@link Town} and {@link Dungeon} are its games, and {@link Camp} is its service. Muster calls
 * each instance from one thread.
 */
package games.dungeon;

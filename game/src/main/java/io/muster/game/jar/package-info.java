/**
 * Game types from authors' jars, listed in {@code game.jars}. A rebuilt jar is reloaded for new instances; running
 * instances keep their classes. One thread watches the files; worker threads only read the newest version.
 */
package io.muster.game.jar;

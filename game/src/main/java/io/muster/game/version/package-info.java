/**
 * The versions of the games on a game node. The game agent receives VersionListed, has each version loaded on a thread
 * that may block, and reports it to the master. The workers take the games of new instances from the
 * {@link io.muster.game.version.VersionLibrary}, which any thread may use.
 */
package io.muster.game.version;

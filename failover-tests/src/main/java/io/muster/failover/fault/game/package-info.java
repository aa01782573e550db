/**
 * Faults of game nodes that must end no game: standbys take over, or the games are suspended and resumed. Owned by the
 * drill's main thread.
 */
package io.muster.failover.fault.game;

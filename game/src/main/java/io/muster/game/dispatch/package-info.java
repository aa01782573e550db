/**
 * The workers of a node from the game agent's point of view: the worker of each instance, and queued events. Owned by
 * the game agent's thread.
 */
package io.muster.game.dispatch;

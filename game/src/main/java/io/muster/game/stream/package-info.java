/**
 * The game node's part of the event stream: it carries the events of games to a world node.
 * <p>
 * Each worker's thread owns an {@link io.muster.game.stream.EventRecorder}, and the game agent owns the
 * {@link io.muster.game.stream.EventSender}. They meet only in {@link io.muster.game.stream.EventRing}. Nothing here
 * blocks a tick or allocates for an event.
 */
package io.muster.game.stream;

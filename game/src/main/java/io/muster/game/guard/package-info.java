/**
 * Stops a step of a game that loops for ever, fills the heap or calls {@code System.exit}, so that only its instance
 * ends. A <i>step</i> is all calls that one event or one tick causes in one instance.
 * <p>
 * The class loader of a jar adds {@link io.muster.game.guard.StepChecks} to the game's classes, and the thread that
 * runs the step decides. This guards against bugs, and not against hostile authors. Each {@code GameThread} owns its
 * state, but the game agent stops a step that waits. All threads share the {@code StepLimits} and the {@code HeapRoom}.
 */
package io.muster.game.guard;

package io.muster.game.guard;

import io.muster.game.Player;

/** Decides if a long step may go on. The thread of the step asks, a hundred times a second at most. */
public interface StepBudget
{
    /** Only a step that has taken this time is asked about. */
    long ASKED_AFTER_NS = 50_000_000;

    /**
     * True if the step must stop.
     *
     * @param entry       the outermost method of the game that is running.
     * @param hasStandby  true if a standby waits for the step.
     * @param processorNs the time for which the thread has run, so without pauses and breakpoints.
     * @param elapsedNs   the time by the clock.
     */
    boolean isUsedUp(String entry, boolean hasStandby, long processorNs, long elapsedNs);

    /** Notes the player in whose input a thread is stuck; null if there is no such player any more. */
    default void onHeld(final Thread thread, final Player player)
    {
    }
}

package io.muster.game.journal;

import io.muster.node.log.LogText;

/**
 * The first difference between the live run of a game and its replay.
 *
 * @param step the step in the journal that was compared.
 * @param tick the tick of the step.
 * @param call the call of the game.
 * @param what a description of the difference.
 */
public record ReplayDifference(long step, long tick, String call, String what)
{
    @Override
    public String toString()
    {
        return LogText.escaped("tick " + tick + " (step " + step + "), " + call + ": " + what);
    }
}

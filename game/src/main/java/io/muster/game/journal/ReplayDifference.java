package io.muster.game.journal;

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
        return "tick " + tick + " (step " + step + "), " + call + ": " + what;
    }
}

package io.muster.game.guard;

/** The error with which the node stops a step of a game. The game cannot catch it. */
public final class StepStopped extends Error
{
    private static final long serialVersionUID = 1L;

    StepStopped(final String reason)
    {
        super(reason);
    }

    /** True if a game that has failed in this way would cost a standby the same time or memory. */
    public static boolean isCostly(final Throwable failure)
    {
        return failure instanceof StepStopped || failure instanceof OutOfMemoryError;
    }
}

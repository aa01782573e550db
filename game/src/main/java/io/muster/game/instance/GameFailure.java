package io.muster.game.instance;

import io.muster.game.crash.Crash;

/**
 * Reports that a game has thrown, with the instance that this ended and its tick. The cause is the game's exception.
 */
public final class GameFailure extends Exception
{
    private static final long serialVersionUID = 1L;

    private final transient Crash crash;

    /** @param input in which the game has failed, or null. */
    GameFailure(final Crash crash, final PlayerInputs.FailedInput input, final Throwable cause)
    {
        super("instance " + crash.instanceId() + " of " + crash.gameType() + " ended at tick " + crash.tick() + ": " +
            crash.exception() + (input == null ? "" : ", in " + input), cause);
        this.crash = input == null ? crash : crash.withNote("in " + input);
    }

    /** Returns the entry for the list of crashes. */
    public Crash crash()
    {
        return crash;
    }
}

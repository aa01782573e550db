package io.muster.game.instance;

/**
 * Reports that a game has thrown, with the instance that this ended and its tick. The cause is the game's exception.
 */
public final class GameFailure extends Exception
{
    private static final long serialVersionUID = 1L;

    GameFailure(final String gameType, final long instanceId, final long tick, final Throwable cause)
    {
        super("instance " + instanceId + " of " + gameType + " ended at tick " + tick + ": " + cause, cause);
    }
}

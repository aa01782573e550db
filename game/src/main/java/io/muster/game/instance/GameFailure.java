package io.muster.game.instance;

import io.muster.codecs.CrashKind;
import io.muster.game.crash.Crash;

/**
 * Reports that a game has thrown, with the instance that this ended and its tick. The cause is the game's exception.
 */
public final class GameFailure extends Exception
{
    private static final long serialVersionUID = 1L;

    private final transient Crash crash;

    GameFailure(
        final String gameType, final long instanceId, final long tick, final CrashKind kind, final Throwable cause)
    {
        super("instance " + instanceId + " of " + gameType + " ended at tick " + tick + ": " + cause, cause);
        crash = Crash.of(instanceId, gameType, tick, kind, cause);
    }

    /** Returns the entry for the list of crashes. */
    public Crash crash()
    {
        return crash;
    }
}

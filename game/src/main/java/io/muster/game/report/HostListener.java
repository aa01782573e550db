package io.muster.game.report;

import io.muster.game.crash.CrashCommands;
import org.agrona.ErrorHandler;

/**
 * Receives events that an operator must know: failures of games, by {@link #onError}, and stuck workers. The threads of
 * agents call it, so it must not block.
 */
public interface HostListener extends ErrorHandler
{
    /**
     * A worker has been blocked in a game for two seconds.
     *
     * @param instanceId of the game, or 0 when the worker was not calling one.
     */
    void onWorkerStuck(int worker, long instanceId);

    /** A stuck worker has returned from the game. */
    void onWorkerReturned(int worker);

    /** The instances of a stuck worker have been ended. */
    void onInstancesAbandoned(int worker, int instances);

    /** All workers are stuck, and their instances have been ended. Only a restart can make the node useful again. */
    default void onAllWorkersLost()
    {
    }

    /** A method of a service has thrown, or has not ended in time. */
    default void onCallFailed(final String method, final long callId, final Throwable thrown)
    {
        onError(thrown);
    }

    /** Removes and returns the next report for the master's list of crashes, or returns null. */
    default CrashCommands nextCrash()
    {
        return null;
    }
}

package io.muster.game.runner;

import io.muster.game.WriteOutcome;
import org.agrona.DirectBuffer;

/**
 * Receives the actions of a game while one of its methods runs. A host implements it. Payloads are validated, and valid
 * during the call only.
 */
public interface GameListener
{
    /** Stands for all seats that are taken. */
    int ALL_SEATS = -1;

    /** The game has sent an event to a seat, which may be free, or to {@link #ALL_SEATS}. */
    void onEventSent(int seat, DirectBuffer payload, int offset, int length);

    /** The game has sent a state to a seat, which may be free, or to {@link #ALL_SEATS}. */
    void onStateSent(int seat, int key, DirectBuffer payload, int offset, int length);

    /** The game has released a seat, which may be free. {@link #onSeatVacated} follows if it was taken. */
    void onSeatReleased(int seat);

    /** The game has called {@link io.muster.game.Stage#end}. */
    void onEnded();

    /**
     * A seat becomes free: the game {@link #onSeatReleased} it, or the host called {@link GameRunner#evict}. No method
     * of the game runs.
     */
    void onSeatVacated(int seat);

    /** A method of the game has thrown. The game is not called any more. */
    void onFailed(Throwable thrown);

    /** The game has reported its result; called at most once. */
    default void onResult(final int[] ranks)
    {
    }

    /**
     * The game has made a valid write, possibly for an account that has left or never had a seat. The host passes the
     * outcome to {@link GameRunner#queueOutcome}.
     */
    default void onWrite(final GameWrite write)
    {
    }

    /** The game has made a write that is not valid. The runner queues the outcome itself. */
    default void onWriteRefused(final GameWrite write, final WriteOutcome.Cause cause)
    {
    }
}

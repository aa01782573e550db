package io.muster.game.runner;

import io.muster.game.Destination;
import io.muster.game.GameEvent;
import io.muster.game.TransferTarget;
import io.muster.game.WriteOutcome;
import org.agrona.DirectBuffer;

/**
 * Receives the actions of a game while one of its methods runs. A host implements it. Payloads are validated, and valid
 * during the call only. A seat in these methods is any {@link GameRunner place}, so it may be that of a spectator.
 */
public interface GameListener
{
    /** Stands for all seats that are taken, and all spectators. */
    int ALL_SEATS = -1;

    /** The game has sent an event to a seat, which may be free, or to {@link #ALL_SEATS}. */
    void onEventSent(int seat, DirectBuffer payload, int offset, int length);

    /** The game has sent a state to a seat, which may be free, or to {@link #ALL_SEATS}. */
    void onStateSent(int seat, int key, DirectBuffer payload, int offset, int length);

    /** The game has released a seat, which may be free. {@link #onSeatVacated} follows if it was taken. */
    void onSeatReleased(int seat);

    /** The game has released a seat, with a reason for the player that may be empty. The runner calls this form. */
    default void onSeatReleased(final int seat, final String text)
    {
        onSeatReleased(seat);
    }

    /** The game has given a reason for declining a player or a spectator. */
    default void onDeclined(final String text)
    {
    }

    /** The game has asked for the transfer of a player. */
    default void onTransferAsked(final int seat, final Destination destination)
    {
    }

    /** The game has asked for the transfer of some taken seats, or of the party of one seat. The array is a copy. */
    default void onGroupAsked(final int[] seats, final boolean isParty, final TransferTarget target)
    {
    }

    /** The game has accepted a member of an arriving group, who joins only if the game accepts all members. */
    default void onMemberAccepted()
    {
    }

    /** True if a game that has ended must not be terminated yet, since it has players to hand over. */
    default boolean awaitsTransfers()
    {
        return false;
    }

    /** The game has let a player go, with a state that is a whole buffer. */
    default void onHandedOver(final int seat, final DirectBuffer state)
    {
    }

    /** The game has recorded an event, which is valid during the call only. */
    default void onRecorded(final GameEvent event)
    {
    }

    /** Returns the log for the next method of the game. */
    default GameLog log()
    {
        return GameLog.MUTED;
    }

    /** The game has called {@link io.muster.game.Stage#end}. */
    void onEnded();

    /**
     * A seat becomes free: the game {@link #onSeatReleased} it, or the host called {@link GameRunner#evict}. No method
     * of the game runs.
     */
    void onSeatVacated(int seat);

    /** A method of the game has thrown. The game is not called any more. */
    void onFailed(Throwable thrown);

    /** The game has reported its result by seat. A game has at most one result, in either form. */
    default void onResult(final int[] ranks)
    {
    }

    /** The game has reported its result by player: at most 200 user ids in ascending order, and a rank for each. */
    default void onResult(final long[] userIds, final int[] ranks)
    {
    }

    /** The game has made a valid score for an account. */
    default void onScore(final String board, final long accountId, final long value, final int subValue)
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

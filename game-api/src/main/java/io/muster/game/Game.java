package io.muster.game;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The rules of one instance of a game, written by its author. The host calls one method at a time, always from the same
 * thread. Only {@link #init} must be implemented.
 * <pre>
 *   init (joinAttempt join | disconnect | reconnect | leave | (written | balanceChanged | documentChanged)* input*
 *        timer* tick)* terminate
 *   init restore (...)*                                                       when restored from a snapshot
 * </pre>
 * A game that allows {@link GameType#spectatorsMax spectators} also gets {@link #spectateAttempt},
 * {@link #spectatorJoined} and {@link #spectatorLeft} between the ticks.
 * <p>
 * <b>Libraries.</b> In every call the thread's context class loader is that of the game, so
 * {@link java.util.ServiceLoader} finds the services in the game's jar.
 * <p>
 * <b>Deterministic.</b> A game is a function of its seed, its parameters, its players, their inputs, the outcomes of
 * its writes and the ticks, and of the changes of balances and documents from outside.
 * It reads no clock and no file, takes random numbers only from {@link Stage#random()},
 * starts no thread and never blocks. Then the same calls give the same outputs and the same snapshot on any machine, so
 * a captured instance can be replayed. A game that must read files implements {@link LoadingGame}.
 * <p>
 * <b>Failures.</b> An exception thrown by any method ends this instance and no other. So does an
 * {@link AssertionError}, a missing class, or an infinite recursion ({@link StackOverflowError}). So does an
 * {@link OutOfMemoryError}, unless the heap stays full. Other JVM errors terminate the game node.
 * <p>
 * <b>Garbage.</b> A game that reuses its own send buffers and creates no objects in its methods allocates nothing while
 * it runs. The sample games work this way.
 * <p>
 * {@link Rehearsal} runs a game in a unit test, without any server.
 */
public interface Game
{
    /** Returned by {@link #snapshot} of a game that does not support snapshots. */
    int NO_SNAPSHOT = -1;

    /** Passed to {@link #written} for a player that has left. */
    int NO_SEAT = -1;

    /**
     * Starts the instance with every seat free. Called once, before all other methods.
     *
     * @param stage the game's only access to everything outside itself, its parameters and its seed included. Valid
     *              until the instance ends.
     */
    void init(Stage stage);

    /**
     * Decides if a player may take a free seat. Must not change the state of the game. The members of a group that
     * arrives together are all asked before the first joins, and none joins if one is declined. The players of
     * a new match are such a group.
     *
     * @param seat from 0 to {@link Stage#seatsMax()} - 1.
     * @return false to decline; the player receives a refusal. {@link Stage#decline} adds a reason to it.
     */
    default boolean joinAttempt(final int seat, final Player player)
    {
        return true;
    }

    /**
     * Seats a player, right after {@link #joinAttempt} returned true. From now on outputs can be sent to the player.
     */
    default void join(final int seat, final Player player)
    {
    }

    /**
     * Handles the departure of a player, whose seat is free again. It is also called for a player that the game has
     * {@link Stage#releaseSeat released}, but not for the players that still have their seats at the end.
     */
    default void leave(final int seat, final Player player, final LeaveReason reason)
    {
    }

    /**
     * Decides if a player may go to another instance, in which a seat is reserved. The game itself has asked for that
     * with {@link Stage#transfer}, or the player has. If the game lets the player go, {@link #leave} follows at once.
     * <p>
     * The next game gets the state as {@link Player#joinData}, and the documents with all writes up to the end of
     * {@code leave}. If that game declines or fails, the player joins this seat again as {@link Arrival#RETURNED}. A
     * lock and the result of {@link #joinAttempt} do not count then.
     * <p>
     * The members of a group are asked one after the other, and all stay if the game keeps one of them. So change the
     * state in {@code leave}, and not here. {@link Player#joinDataOf} makes a state of a record.
     *
     * @return the state as a whole buffer of at most {@link Player#JOIN_BYTES_MAX} bytes, which are copied; or null to
     *     keep the player.
     */
    default DirectBuffer handOver(final int seat, final Destination destination)
    {
        return null;
    }

    /**
     * Handles a {@link Stage#transfer} for which there is no seat. The player stays. For a group it is called for each
     * member after any failure; for a member that had left, right after its {@link #join} as {@link Arrival#RETURNED}.
     * If {@link Stage#transferParty} is refused at once, as for an unknown target, it is called only for that seat.
     *
     * @param code the name of a refusal code of the protocol, such as {@code AREA_FULL}.
     */
    default void transferRefused(final int seat, final Destination destination, final String code)
    {
    }

    /**
     * Handles a lost connection. The player keeps its seat for the grace time, and outputs to it are buffered.
     * {@link #reconnect} or {@link #leave} follows.
     */
    default void disconnect(final int seat)
    {
    }

    /** Handles a reconnect after {@link #disconnect}. */
    default void reconnect(final int seat)
    {
    }

    /**
     * Decides if a user may watch the game. Must not change the state of the game. A spectator takes no seat and sends
     * no inputs, and its balances and documents are not loaded.
     *
     * @param spectator from 0 to {@link GameType#spectatorsMax()} - 1. Spectators are numbered apart from seats.
     * @return false to decline, as in {@link #joinAttempt}.
     */
    default boolean spectateAttempt(final int spectator, final Player player)
    {
        return true;
    }

    /**
     * Handles a new spectator, right after {@link #spectateAttempt} returned true. It receives the newest broadcast
     * state of each key, and all later broadcasts. Send it the rest with {@link Stage#sendToSpectator}.
     */
    default void spectatorJoined(final int spectator, final Player player)
    {
    }

    /** Handles the departure of a spectator. Not called for a spectator that the game has released. */
    default void spectatorLeft(final int spectator, final Player player)
    {
    }

    /**
     * Applies an input of a player. Each input is applied once, in the order in which the player sent them. Inputs that
     * have arrived since the last tick are passed right before the next one, in order of arrival. The host does not
     * check the payload, so the game must validate it.
     *
     * @param payload valid during this call only.
     * @param length  at most {@link GameType#inputBytesMax()}.
     */
    default void input(final int seat, final DirectBuffer payload, final int offset, final int length)
    {
    }

    /**
     * Handles the outcome of a {@link Stage#write write}. Called once for each write, in a later tick, before the
     * inputs. While the database is away, outcomes wait. A game that has ended receives none, but its writes are
     * stored.
     *
     * @param seat the present seat of the player, or {@link #NO_SEAT}.
     */
    default void written(final int seat, final WriteOutcome outcome)
    {
    }

    /**
     * Handles a change of a seated player's balance from outside this instance: a grant of an operator, a transfer
     * with a guild, the reward of a season, or a late write of an earlier game. {@link Player#account} stays as it was
     * loaded. Called once for each change since that load, before the inputs of a tick. Changes and the outcomes of
     * {@link #written} arrive in the order of the ledger.
     * <p>
     * The call follows the change, so a balance that a game keeps is always a moment old. To pass an asset on, spend
     * it first, and grant it when that spend is stored.
     * <p>
     * A player can move nothing out of its account while it has a seat in a game that uses the store and does not
     * override this method.
     */
    default void balanceChanged(final int seat, final BalanceChange change)
    {
    }

    /**
     * Handles a document of a seated player that was created, replaced or deleted in one of the
     * {@link GameType#readOnlyCollections}. Called before the inputs of a tick, when {@link Stage#account} has the
     * change. Of several quick changes of one document the game may get only the last, and it never gets an older
     * version after a newer version.
     * <p>
     * The call follows the change, so the version that a game knows is always a moment old. A write that depends on
     * the document must include {@link Account#unchanged}.
     */
    default void documentChanged(final int seat, final DocumentChange change)
    {
    }

    /**
     * Handles a timer that is due, set by {@link Stage#setTimer} or {@link Stage#repeatTimer}. Called after the inputs
     * and before {@link #tick}. If several are due, the earliest comes first, then the lowest number.
     */
    default void timer(final int timer)
    {
    }

    /**
     * Advances the game by one fixed step. The first step has number 1, and each step adds one. A host that has fallen
     * behind skips numbers, so that {@code tick / ticksPerSecond} remains the age of the instance in seconds.
     */
    default void tick(final long tick)
    {
    }

    /**
     * Handles the notice that the game node shall stop. It waits until its instances have ended, so end this one with
     * {@link Stage#end()} when it suits the players, for example after the present round. Called once for each
     * drain of the node.
     */
    default void nodeStopping()
    {
    }

    /**
     * Ends the instance, after {@link Stage#end()} or because it is no longer needed. The game may send last outputs,
     * and write to the store. No method is called afterwards.
     */
    default void terminate()
    {
    }

    /**
     * Writes the complete state of the game, from which {@link #restore} continues. The host saves the rest: players,
     * spectators, the tick, the timers, the random number generator, the room and the description. The buffer grows as
     * needed. Called between any two other calls, once a second while the node captures. Must not change the state of
     * the game.
     *
     * @return the number of bytes written, or {@link #NO_SNAPSHOT}: then a replay must start from the first call.
     */
    default int snapshot(final MutableDirectBuffer buffer, final int offset)
    {
        return NO_SNAPSHOT;
    }

    /**
     * Restores a state that {@link #snapshot} of the same game type wrote. Called right after {@link #init}; the host
     * has restored its own part before.
     */
    default void restore(final DirectBuffer buffer, final int offset, final int length)
    {
    }
}

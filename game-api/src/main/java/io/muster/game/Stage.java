package io.muster.game;

import io.muster.codecs.world.StoreLimits;
import org.agrona.DirectBuffer;

import java.util.Map;
import java.util.function.IntConsumer;

/**
 * The only access of a {@link Game} to everything outside itself. To be used only within the game's own methods.
 * <p>
 * <b>Two kinds of output.</b> An <i>event</i> ({@link #send}, {@link #broadcast}) reaches the player once and in order,
 * even across reconnects: a move, a chat message, a result. It is buffered until the player has acknowledged it.
 * A <i>state</i> ({@link #sendState}, {@link #broadcastState}) replaces the previous one under the same key: positions,
 * a scoreboard, a clock. Only the newest value of each key is buffered, so only that reaches a player that was
 * disconnected. Events and states are not ordered with each other; both carry their tick.
 */
public interface Stage
{
    /** Maximum length of an event or a state, in bytes. */
    int OUTPUT_BYTES_MAX = 4096;

    /** Number of state keys; keys are from 0 to this - 1. */
    int STATE_KEYS_MAX = 64;

    /** Number of timers, numbered from 0. There are enough for one per seat. */
    int TIMERS_MAX = 256;

    /** Maximum number of changes of one {@link #write}. */
    int WRITE_CHANGES_MAX = StoreLimits.CHANGES_MAX;
    /** Maximum number of {@link #score scores} of one tick. */
    int SCORES_PER_TICK_MAX = 4_096;

    /** Maximum number of calls of {@link #transfer} in one tick. Each input counts anew. */
    int TRANSFERS_PER_TICK_MAX = 1_024;

    /** Maximum number of seats that are {@link #transfer(int[], TransferTarget) transferred} as one group. */
    int GROUP_SEATS_MAX = 32;

    /** Maximum length of all documents and reasons of one {@link #write} together, in bytes. */
    int WRITE_BYTES_MAX = 116 * 1024;

    /** Maximum length of a reason for a player, in bytes of UTF-8. A longer text is cut. */
    int TEXT_BYTES_MAX = 160;

    /** Returns the number of the current or last tick; 0 before the first. */
    long tick();

    /**
     * Returns the time of the current or last tick, in milliseconds since 1970 UTC. The time is the same on a standby
     * and in a replay, follows the clock of the game node within about half a second, and never goes back.
     */
    default long nowMs()
    {
        throw new UnsupportedOperationException("this stage has no clock");
    }

    /** Returns the number of seats of this instance. Seats are numbered from 0. */
    int seatsMax();

    /** Returns the parameters of this instance, from the request that created it. */
    GameParameters parameters();

    /** Returns the game's only source of random numbers. See {@link GameRandom} for what players can predict. */
    GameRandom random();

    /** Returns the attributes and tags by which players and operators find this instance. The game sets them. */
    InstanceDescription description();

    /** Returns the room of this instance, which the game can lock, unlist and label. */
    default Room room()
    {
        throw new IllegalStateException("this stage has no room");
    }

    /** Returns the id of the match for which matchmaking has created this instance; 0 if a player has created it. */
    default long matchId()
    {
        return 0;
    }

    /** Returns the name of the queue of the {@link #matchId match}; empty if a player has created this instance. */
    default String queue()
    {
        return "";
    }

    /** Returns the area of which this instance is a layer; otherwise empty. */
    default String area()
    {
        return "";
    }

    /**
     * Asks for the transfer of a player; does nothing when the seat is free. The player plays on until
     * {@link Game#handOver} or {@link Game#transferRefused} is called.
     * The players of a match can be transferred once the game has reported its {@link #result(int...) result}.
     *
     * @throws IllegalArgumentException when there is no such seat.
     * @throws IllegalStateException    beyond {@link #TRANSFERS_PER_TICK_MAX}.
     */
    default void transfer(final int seat, final Destination destination)
    {
        throw new IllegalStateException("this stage takes no transfers");
    }

    /**
     * Asks for the transfer of a group, all or none. Free seats are left out.
     * <pre>
     *   stage.transfer(new int[]{ 0, 3 }, Destination.create("dungeon", GameParameters.of(new Level(2))));
     * </pre>
     * The players play on until the target runs and has a seat for each. Then {@link Game#handOver} is called for each
     * member, and only after that {@link Game#leave} for each. After any failure all members are in their seats, and
     * {@link Game#transferRefused} is called for each. A member without a connection is such a failure.
     * A second request for players that are on their way gets {@code REQUEST_PENDING}. A seat that is free, or that the
     * game has just released, is left out.
     *
     * @throws IllegalArgumentException when there is no such seat, or more than {@link #GROUP_SEATS_MAX} are taken.
     * @throws IllegalStateException    beyond {@link #TRANSFERS_PER_TICK_MAX}.
     */
    default void transfer(final int[] seats, final TransferTarget target)
    {
        throw new IllegalStateException("this stage takes no transfers");
    }

    /**
     * Asks for the transfer of a player with its party, as {@link #transfer(int[], TransferTarget)} does for seats. The
     * party counts as it is now, whatever {@link Player#partyId} says, and includes members in other layers. A player
     * without a party is a group of one. A member that does not lead its party gets {@code NOT_PARTY_LEADER}.
     */
    default void transferParty(final int seat, final TransferTarget target)
    {
        throw new IllegalStateException("this stage takes no transfers");
    }

    /**
     * Gives the reason for which the game declines a player or a spectator, who receives it with the refusal.
     * <pre>
     *   return round == 0 || stage.decline("The round has begun");
     * </pre>
     *
     * @param text cut to {@link #TEXT_BYTES_MAX} bytes.
     * @return false, for the calling method to return.
     * @throws IllegalStateException outside {@link Game#joinAttempt} and {@link Game#spectateAttempt}.
     */
    default boolean decline(final String text)
    {
        return false;
    }

    /**
     * Returns the player in a seat, or null when the seat is free.
     *
     * @throws IllegalArgumentException when there is no such seat.
     */
    Player player(int seat);

    /**
     * Returns the account in a seat with the newest documents of the {@link GameType#readOnlyCollections}, or null when
     * the seat is free. Its balances and its other documents are those of {@link Player#account}, as they were loaded.
     *
     * @throws IllegalArgumentException when there is no such seat.
     */
    default Account account(final int seat)
    {
        return player(seat) == null ? null : player(seat).account();
    }

    /**
     * True if the seat has a player whose connection is lost.
     *
     * @throws IllegalArgumentException when there is no such seat.
     */
    boolean isDisconnected(int seat);

    /**
     * Sends an event to one player; does nothing when the seat is free. The bytes are copied. A player that does not
     * acknowledge events loses its seat when too many bytes are buffered for it. During the game's own
     * {@link GameType#graceSeconds grace time} it misses events instead.
     *
     * @throws IllegalArgumentException  when there is no such seat, or the payload is longer than {@link
     *                                   #OUTPUT_BYTES_MAX}.
     * @throws IndexOutOfBoundsException when the payload is not within its buffer, even if the seat is free.
     */
    void send(int seat, DirectBuffer payload, int offset, int length);

    /** Sends an event to every seated player and every spectator, as {@link #send} does. */
    void broadcast(DirectBuffer payload, int offset, int length);

    /**
     * Sends the newest state under a key to one player; does nothing when the seat is free. The bytes are copied. A
     * state that is replaced before it is sent is never sent. Unacknowledged states never cost a player its seat.
     *
     * @param key from 0 to {@link #STATE_KEYS_MAX} - 1.
     * @throws IllegalArgumentException  when there is no such seat or key, or the payload is longer than {@link
     *                                   #OUTPUT_BYTES_MAX}.
     * @throws IndexOutOfBoundsException when the payload is not within its buffer, even if the seat is free.
     */
    void sendState(int seat, int key, DirectBuffer payload, int offset, int length);

    /**
     * Sends the newest state under a key to every seated player and every spectator, as {@link #sendState} does.
     * Players who join later receive only later states. A spectator who joins later receives the newest one.
     */
    void broadcastState(int key, DirectBuffer payload, int offset, int length);

    /**
     * Schedules one call of {@link Game#timer} at the n-th tick from now. A timer that is already set is rescheduled.
     * If the host skips that tick, the timer is due at the next one that runs.
     *
     * @param timer from 0 to {@link #TIMERS_MAX} - 1, chosen by the game.
     * @param ticks 1 for the next tick.
     * @throws IllegalArgumentException when there is no such timer, or ticks is less than 1.
     */
    void setTimer(int timer, int ticks);

    /**
     * Schedules calls of {@link Game#timer} at every n-th tick from now, until it is cancelled or set again. Calls that
     * fall into skipped ticks are replaced by one call.
     *
     * @param timer from 0 to {@link #TIMERS_MAX} - 1.
     * @param ticks 1 for every tick.
     * @throws IllegalArgumentException when there is no such timer, or ticks is less than 1.
     */
    void repeatTimer(int timer, int ticks);

    /**
     * Cancels a timer; does nothing when it is not set.
     *
     * @throws IllegalArgumentException when there is no such timer.
     */
    void cancelTimer(int timer);

    /**
     * Returns the number of ticks until a timer is due; 0 when it is not set.
     *
     * @throws IllegalArgumentException when there is no such timer.
     */
    int ticksUntil(int timer);

    /**
     * Removes a player from its seat as soon as the calling method returns. The player receives what was sent to it
     * before this call, unless it stays disconnected for some seconds. The game then gets {@link Game#leave} with
     * {@link LeaveReason#RELEASED}. Does nothing when the seat is free.
     *
     * @throws IllegalArgumentException when there is no such seat.
     */
    void releaseSeat(int seat);

    /**
     * Removes a player as {@link #releaseSeat(int)} does, with a reason that the player receives.
     *
     * @param text cut to {@link #TEXT_BYTES_MAX} bytes.
     */
    default void releaseSeat(final int seat, final String text)
    {
        releaseSeat(seat);
    }

    /**
     * Returns the spectator with a number, or null when that number is free.
     *
     * @throws IllegalArgumentException when the number is not from 0 to {@link GameType#spectatorsMax()} - 1. So do the
     *                                  other methods for spectators.
     */
    default Player spectator(final int spectator)
    {
        throw new IllegalArgumentException("there is no spectator " + spectator);
    }

    /** Sends an event to one spectator, as {@link #send} does to a player. */
    default void sendToSpectator(final int spectator, final DirectBuffer payload, final int offset, final int length)
    {
        throw new IllegalArgumentException("there is no spectator " + spectator);
    }

    /** Removes a spectator, as {@link #releaseSeat(int, String)} removes a player. The text may be empty. */
    default void releaseSpectator(final int spectator, final String text)
    {
        throw new IllegalArgumentException("there is no spectator " + spectator);
    }

    /**
     * Reports the result of a match, from which ratings are computed. The first call counts, and ends the backfill.
     * Only the match of a queue is rated. MATCH_ENDED runs for other instances too, except as
     * {@link GameType#playersMayCreate} says.
     *
     * @param ranks by seat: 1 is best, equal ranks are a draw, and 0 leaves a seat unrated. A team has the best rank of
     *     its players. A player that has left has the rank of its seat, but gains nothing from the win of its team.
     * @throws IllegalArgumentException if there are more ranks than seats, or one is not 0 to 200.
     */
    void result(int... ranks);

    /**
     * Reports the result as {@link #result(int...)} does, but by player. So a player that has left can have another
     * rank than the player who took its seat. Only {@link Player#userId} identifies a player, so a snapshot need not
     * contain more of a player that has left. A player that has left or was released is rated by its own rank, and not
     * by that of its team.
     *
     * @param ranks a user that occurs twice, because it has joined twice, gets the better rank.
     * @throws IllegalArgumentException if there are more than 200 players, or a rank is not 0 to 200.
     */
    default void result(final Map<Player, Integer> ranks)
    {
        throw new IllegalStateException("this stage takes no result by player");
    }

    /** Makes a {@link #score(Player, String, long, int) score} with the sub-value 0. */
    default void score(final Player player, final String board, final long value)
    {
        score(player, board, value, 0);
    }

    /**
     * Reports a score for the account of a player, who may have left. The master applies the score once, with this
     * instance and tick as its origin. A score for a visitor or for an unknown leaderboard has no effect.
     *
     * @param board    one of {@link GameType#leaderboards}, or one that an operator has defined.
     * @param subValue decides between equal values.
     * @throws IllegalArgumentException if the name is not 1 to 12 of {@code a-z 0-9 - _ .}, or the magnitude of the
     *                                  value is beyond {@link Leaderboard#VALUE_MAX}.
     * @throws IllegalStateException    beyond {@link #SCORES_PER_TICK_MAX}.
     */
    default void score(final Player player, final String board, final long value, final int subValue)
    {
        throw new IllegalStateException("this stage takes no scores");
    }

    /**
     * Sends an event to the studio's event stream, and empties the object for its next use. The call never blocks and
     * allocates nothing. Nothing is sent in a cluster without a sink. If the node cannot keep up, the event is dropped,
     * and the stream gets a notice of the loss.
     */
    default void record(final GameEvent event)
    {
        event.clear();
    }

    /**
     * Ends the game as soon as the calling method returns. {@link Game#terminate()} is the last method called. Players
     * still receive what was sent to them.
     * <p>
     * {@code terminate} waits for the replies to the game's transfers. Meanwhile the game gets {@link Game#handOver}
     * and {@link Game#leave}, but no input, timer, tick or new player.
     */
    void end();

    /**
     * Applies changes to the account of a player: all of them or none, exactly once, and in the order of the calls.
     * The call never blocks. {@link Game#written} receives the outcome in a later tick.
     * <pre>
     *   stage.write(player, Change.spend("coins", 100, "shop"), Change.grant("sword", 1, "shop"));
     * </pre>
     * The player may have left. Its balances can still be changed, and its documents until a later seat has loaded
     * them. Only {@link Player#accountId} identifies the account, so a snapshot need not contain more of such a player.
     * <p>
     * A write for a visitor, or with a name, an amount or a length that is not valid, has an outcome with that
     * {@link WriteOutcome.Cause}.
     *
     * @return the number of the write, which its outcome carries. The writes of an instance count from 1.
     * @throws IllegalArgumentException when the game type does not declare the collection of a change.
     * @throws IllegalStateException    when the game type does not {@link GameType#usesStore use the store}, or when
     *                                  the writes of one tick exceed 16 MiB and 1 MiB for each seat. A write counts as
     *                                  at least 512 bytes.
     */
    default long write(final Player player, final Change... changes)
    {
        throw new IllegalStateException("this stage has no store");
    }

    /** Makes a {@link #write} of one {@link Change#grant}. */
    default long grant(final Player player, final String asset, final long amount, final String reason)
    {
        return write(player, Change.grant(asset, amount, reason));
    }

    /** Makes a {@link #write} of one {@link Change#spend}. */
    default long spend(final Player player, final String asset, final long amount, final String reason)
    {
        return write(player, Change.spend(asset, amount, reason));
    }

    /** Makes a {@link #write} that creates or replaces a document. The bytes are copied. */
    default long store(
        final Player player,
        final String collection,
        final String name,
        final DirectBuffer contents,
        final int offset,
        final int length)
    {
        return write(player, Change.store(collection, name, contents, offset, length));
    }

    /** Makes a {@link #write} that creates or replaces a document with a text in UTF-8. */
    default long store(final Player player, final String collection, final String name, final String text)
    {
        return write(player, Change.store(collection, name, text));
    }

    /** Makes a {@link #write} of the document {@link Saved#MAIN} of a record from {@link GameType#saved}. */
    default long save(final Player player, final Record value)
    {
        return write(player, player.account().saving(Saved.MAIN, value));
    }

    /**
     * Exchanges assets between two accounts: both sides or neither, also if a node fails in between. The outcome of
     * this {@link #write} says if the first player's assets have gone into escrow. {@link Game#balanceChanged} then
     * brings the changes of the second player, and the first player's gain; or its refund, if the second player lacks
     * its side or cannot take the other.
     *
     * @param given  by the first player; not empty.
     * @param wanted from the second player.
     */
    default long trade(
        final Player first,
        final Map<String, Long> given,
        final Player second,
        final Map<String, Long> wanted,
        final String reason)
    {
        return write(first, Account.RECORDS.trade(given, second.accountId(), wanted, reason));
    }

    /** Makes a {@link #write} that deletes a document. */
    default long delete(final Player player, final String collection, final String name)
    {
        return write(player, Change.delete(collection, name));
    }

    /**
     * Returns the balance data of a record with {@link Config}, which {@link GameType#configs} lists. It is immutable,
     * and the same object for the whole life of the instance. Allocates nothing.
     *
     * @throws IllegalArgumentException if the file is missing or invalid, which a deployment would have refused.
     */
    default <T extends Record> T config(final Class<T> record)
    {
        return Account.RECORDS.config(record);
    }

    /**
     * Sets an action that {@link #releaseSeat} and {@link #releaseSpectator} run first, while outputs still reach that
     * user. The action gets the seat, or {@link #seatsMax} plus the number of the spectator. A typed game has its own.
     */
    default void beforeRelease(final IntConsumer action)
    {
    }

    /** Sets an action that gets each place, as in {@link #beforeRelease}, before the game learns of its new user. */
    default void beforeJoin(final IntConsumer action)
    {
    }

    /** Likewise, for the time after the game's {@code join}. */
    default void afterJoin(final IntConsumer action)
    {
    }

    /** Likewise, for the time before a user loses its place, for whatever reason. */
    default void beforeLeave(final IntConsumer action)
    {
    }

    /**
     * Sends a state as a typed game needs to: also to one spectator, and under a key up to 254.
     *
     * @param place a seat, {@link #seatsMax} plus the number of a spectator, or -1 for all.
     */
    default void sendTypedState(
        final int place, final int key, final DirectBuffer payload, final int offset, final int length)
    {
        if (place < 0)
        {
            broadcastState(key, payload, offset, length);
        }
        else
        {
            sendState(place, key, payload, offset, length);
        }
    }
}

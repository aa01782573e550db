package io.muster.game.runner;

import io.muster.game.Account;
import io.muster.game.AttributeSchema;
import io.muster.game.Change;
import io.muster.game.Destination;
import io.muster.game.GameEvent;
import io.muster.game.GameParameters;
import io.muster.game.GameRandom;
import io.muster.game.GameType;
import io.muster.game.InstanceDescription;
import io.muster.game.Leaderboard;
import io.muster.game.Player;
import io.muster.game.Room;
import io.muster.game.Stage;
import io.muster.game.TransferTarget;
import io.muster.game.old.InstanceRules;
import io.muster.game.old.OldInstanceRule;
import io.muster.game.typed.wire.GameShape;
import org.agrona.DirectBuffer;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntConsumer;

/**
 * The stage of a game, the same for every host. It stores the state that the host keeps for the game, and validates all
 * calls of the game.
 */
final class GameStage implements Stage, InstanceRules
{
    /** The planned removal of a player from its seat: none, by the game, or by the host. */
    private enum Removal
    {
        NONE, BY_GAME, BY_HOST
    }

    final Timers timers = new Timers();
    /** Null if the game does not use the store. */
    final GameWrites writes;
    final GameRoom room;
    boolean hasResult;
    /** The number of the rules, as a journal has it. */
    int recordedRules = NEWEST;
    /** Null unless restored copies run beside the game. */
    RestoreCheck check;
    /** The result of the game's last method that has one. */
    Object answer;
    long tickZeroMs;
    IntConsumer beforeRelease;
    IntConsumer beforeJoin = (place) -> {};
    IntConsumer afterJoin = (place) -> {};
    IntConsumer beforeLeave = (place) -> {};
    /** True while the game decides on a player or a spectator. */
    boolean isDeciding;
    String declineText = "";
    private final GameSetup setup;
    private final GameRandom random;
    private final InstanceDescription description;
    /** By place, as the other arrays are. */
    private final Player[] players;
    /** The account of each player, with the changes of read-only documents since its load. */
    private final Account[] accounts;
    private final boolean[] areDisconnected;
    private final Removal[] removals;
    private final String[] releaseTexts;
    private GameListener listener;
    private boolean hasRemovals;
    private boolean isEnding;
    private int scoresOfTick;
    private int transfersOfTick;
    private long tick;

    GameStage(final GameSetup setup, final GameListener listener)
    {
        this.setup = setup;
        this.listener = listener;
        writes = setup.type().usesStore() ? new GameWrites(setup, listener) : null;
        random = new GameRandom(setup.seed());
        description = new InstanceDescription(setup.schema());
        room = new GameRoom(setup.origin());
        players = new Player[setup.placesMax()];
        accounts = new Account[players.length];
        areDisconnected = new boolean[players.length];
        removals = new Removal[players.length];
        releaseTexts = new String[players.length];
    }

    /** Copies all but the writes, and the actions that the game has set in its start. */
    void copyFrom(final GameStage from)
    {
        System.arraycopy(from.players, 0, players, 0, players.length);
        System.arraycopy(from.accounts, 0, accounts, 0, players.length);
        System.arraycopy(from.areDisconnected, 0, areDisconnected, 0, players.length);
        System.arraycopy(from.removals, 0, removals, 0, players.length);
        System.arraycopy(from.releaseTexts, 0, releaseTexts, 0, players.length);
        random.useKey(from.random.key());
        random.restore(from.random.state());
        timers.restore(from.timers);
        room.restore(from.room.isLocked(), from.room.isUnlisted(), from.room.label());
        description.restore(from.description);
        tick = from.tick;
        tickZeroMs = from.tickZeroMs;
        hasResult = from.hasResult;
        hasRemovals = from.hasRemovals;
        isEnding = from.isEnding;
        isDeciding = from.isDeciding;
        answer = from.answer;
        scoresOfTick = from.scoresOfTick;
        transfersOfTick = from.transfersOfTick;
    }

    void passActionsTo(final GameListener newListener)
    {
        listener = newListener;
        if (writes != null)
        {
            writes.listener = newListener;
        }
    }

    private void beforeChange()
    {
        if (check != null)
        {
            check.beforeChange();
        }
    }

    void advance(final long newTick)
    {
        beforeChange();
        scoresOfTick = 0;
        transfersOfTick = 0;
        tick = newTick;
    }

    /** Players choose the number of inputs of a tick, so they must not be able to exhaust the limit of transfers. */
    void beforeInput()
    {
        transfersOfTick = OldInstanceRule.TRANSFERS_PER_TICK.holdsFor(this) ? transfersOfTick : 0;
    }

    /** Sets the player of a seat, or null. */
    void setSeat(final int seat, final Player player, final boolean isDisconnected)
    {
        beforeChange();
        players[seat] = player;
        accounts[seat] = player == null ? null : player.account();
        areDisconnected[seat] = isDisconnected;
        removals[seat] = Removal.NONE;
        releaseTexts[seat] = "";
    }

    void setAccount(final int seat, final Account account)
    {
        beforeChange();
        accounts[seat] = account;
    }

    @Override
    public Account account(final int seat)
    {
        return player(seat) == null ? null : accounts[seat];
    }

    /** Returns the player or the spectator in a place, or null. */
    Player occupant(final int place)
    {
        return players[place];
    }

    int placesMax()
    {
        return players.length;
    }

    String releaseText(final int place)
    {
        return players[place] == null ? "" : releaseTexts[place];
    }

    void setDisconnected(final int seat, final boolean isDisconnected)
    {
        beforeChange();
        areDisconnected[seat] = isDisconnected;
    }

    /** Schedules the removal of a player by the host. Outputs to it are dropped from now on. */
    void evict(final int seat)
    {
        scheduleRemoval(seat, Removal.BY_HOST);
    }

    /** Schedules the removal of a player by the host, with a reason for the player. */
    void evict(final int seat, final String text)
    {
        releaseTexts[seat] = text;
        evict(seat);
    }

    /** True if the seat has a player who is not about to lose it. */
    boolean canReceive(final int seat)
    {
        return players[seat] != null && removals[seat] == Removal.NONE;
    }

    /** True if the host removes the player of a seat, not the game. */
    boolean isEvicted(final int seat)
    {
        return removals[seat] == Removal.BY_HOST;
    }

    /** Returns the lowest seat whose player is to be removed, or -1. */
    int nextToVacate()
    {
        if (hasRemovals)
        {
            for (int seat = 0; seat < players.length; seat++)
            {
                if (players[seat] != null && removals[seat] != Removal.NONE)
                {
                    return seat;
                }
            }
            hasRemovals = false;
        }
        return -1;
    }

    /** True if the game has called {@link #end}. */
    boolean isEnding()
    {
        return isEnding;
    }

    @Override
    public long tick()
    {
        return tick;
    }

    @Override
    public long nowMs()
    {
        return timeOf(tick);
    }

    long timeOf(final long someTick)
    {
        return tickZeroMs + someTick * 1000 / setup.type().ticksPerSecond();
    }

    @Override
    public int seatsMax()
    {
        return setup.seatsMax();
    }

    @Override
    public Room room()
    {
        return room;
    }

    @Override
    public long matchId()
    {
        return setup.origin().matchId();
    }

    @Override
    public String queue()
    {
        return setup.origin().queue();
    }

    @Override
    public String area()
    {
        return setup.origin().area();
    }

    @Override
    public void transfer(final int seat, final Destination destination)
    {
        checkSeat(seat);
        countTransfer(destination);
        if (canReceive(seat))
        {
            listener.onTransferAsked(seat, destination);
        }
    }

    @Override
    public void transfer(final int[] seats, final TransferTarget target)
    {
        askForGroup(seats, false, target);
    }

    @Override
    public void transferParty(final int seat, final TransferTarget target)
    {
        askForGroup(new int[]{ seat }, true, target);
    }

    private void askForGroup(final int[] seats, final boolean isParty, final TransferTarget target)
    {
        Arrays.stream(seats).forEach(this::checkSeat);
        countTransfer(target);
        final int[] taken = Arrays.stream(seats).filter(this::canReceive).distinct().toArray();
        if (taken.length > GROUP_SEATS_MAX)
        {
            throw new IllegalArgumentException("a group has at most " + GROUP_SEATS_MAX + " players");
        }

        if (taken.length > 0)
        {
            listener.onGroupAsked(taken, isParty, target);
        }
    }

    private void countTransfer(final TransferTarget destination)
    {
        Objects.requireNonNull(destination, "destination");
        if (++transfersOfTick > TRANSFERS_PER_TICK_MAX)
        {
            throw new IllegalStateException("a tick has at most " + TRANSFERS_PER_TICK_MAX + " transfers");
        }
    }

    @Override
    public boolean decline(final String text)
    {
        if (!isDeciding)
        {
            throw new IllegalStateException("only joinAttempt and spectateAttempt can decline");
        }
        declineText = Texts.cut(text, TEXT_BYTES_MAX);
        listener.onDeclined(declineText);
        return false;
    }

    @Override
    public GameParameters parameters()
    {
        return setup.parameters();
    }

    @Override
    public GameRandom random()
    {
        return random;
    }

    @Override
    public InstanceDescription description()
    {
        return description;
    }

    @Override
    public Player player(final int seat)
    {
        checkSeat(seat);
        return players[seat];
    }

    @Override
    public boolean isDisconnected(final int seat)
    {
        checkSeat(seat);
        return areDisconnected[seat];
    }

    @Override
    public int rules()
    {
        return InstanceRules.ofRecorded(recordedRules, random.key().capacity() > 0);
    }

    @Override
    public void send(final int seat, final DirectBuffer payload, final int offset, final int length)
    {
        checkSeat(seat);
        checkPayload(payload, offset, length);
        listener.onEventSent(seat, payload, offset, length);
    }

    @Override
    public void broadcast(final DirectBuffer payload, final int offset, final int length)
    {
        checkPayload(payload, offset, length);
        listener.onEventSent(GameListener.ALL_SEATS, payload, offset, length);
    }

    @Override
    public void sendState(
        final int seat, final int key, final DirectBuffer payload, final int offset, final int length)
    {
        checkSeat(seat);
        checkState(key, payload, offset, length);
        listener.onStateSent(seat, key, payload, offset, length);
    }

    @Override
    public void broadcastState(final int key, final DirectBuffer payload, final int offset, final int length)
    {
        checkState(key, payload, offset, length);
        listener.onStateSent(GameListener.ALL_SEATS, key, payload, offset, length);
    }

    @Override
    public void sendTypedState(
        final int place, final int key, final DirectBuffer payload, final int offset, final int length)
    {
        if (place < GameListener.ALL_SEATS || place >= players.length || key < 0 || key >= GameShape.KEYS_MAX)
        {
            throw new IllegalArgumentException("there is no place " + place + ", or no state key " + key);
        }
        checkPayload(payload, offset, length);
        listener.onStateSent(place, key, payload, offset, length);
    }

    @Override
    public void setTimer(final int timer, final int ticks)
    {
        checkTimer(timer);
        checkTicks(ticks);
        timers.set(timer, tick + ticks, 0);
    }

    @Override
    public void repeatTimer(final int timer, final int ticks)
    {
        checkTimer(timer);
        checkTicks(ticks);
        timers.set(timer, tick + ticks, ticks);
    }

    @Override
    public void cancelTimer(final int timer)
    {
        checkTimer(timer);
        timers.cancel(timer);
    }

    @Override
    public int ticksUntil(final int timer)
    {
        checkTimer(timer);
        return (int)Math.max(0, timers.dueTick(timer) - tick);
    }

    @Override
    public void releaseSeat(final int seat)
    {
        releaseSeat(seat, "");
    }

    @Override
    public void releaseSeat(final int seat, final String text)
    {
        checkSeat(seat);
        release(seat, text);
    }

    @Override
    public Player spectator(final int spectator)
    {
        return players[placeOf(spectator)];
    }

    @Override
    public void sendToSpectator(final int spectator, final DirectBuffer payload, final int offset, final int length)
    {
        final int place = placeOf(spectator);
        checkPayload(payload, offset, length);
        listener.onEventSent(place, payload, offset, length);
    }

    @Override
    public void releaseSpectator(final int spectator, final String text)
    {
        release(placeOf(spectator), text);
    }

    @Override
    public void beforeRelease(final IntConsumer action)
    {
        beforeRelease = action;
    }

    @Override
    public void beforeJoin(final IntConsumer action)
    {
        beforeJoin = action;
    }

    @Override
    public void afterJoin(final IntConsumer action)
    {
        afterJoin = action;
    }

    @Override
    public void beforeLeave(final IntConsumer action)
    {
        beforeLeave = action;
    }

    private void release(final int place, final String text)
    {
        if (beforeRelease != null && canReceive(place))
        {
            beforeRelease.accept(place);
        }

        final String cut = text.isEmpty() ? text : Texts.cut(text, TEXT_BYTES_MAX);
        if (canReceive(place))
        {
            releaseTexts[place] = cut;
        }
        scheduleRemoval(place, Removal.BY_GAME);
        listener.onSeatReleased(place, cut);
    }

    private int placeOf(final int spectator)
    {
        if (spectator < 0 || spectator >= players.length - seatsMax())
        {
            throw new IllegalArgumentException("there is no spectator " + spectator + ": see GameType.spectatorsMax()");
        }
        return seatsMax() + spectator;
    }

    @Override
    public void result(final int... ranks)
    {
        if (ranks.length > seatsMax() || !Arrays.stream(ranks).allMatch(GameStage::isRank))
        {
            throw new IllegalArgumentException("a result has at most one rank from 0 to 200 for each seat");
        }
        if (!hasResult)
        {
            hasResult = true;
            listener.onResult(ranks);
        }
    }

    @Override
    public void result(final Map<Player, Integer> ranks)
    {
        // Sorted, because the order of the game's map may differ in a replay.
        final Map<Long, Integer> byUser = new TreeMap<>();
        ranks.forEach((player, rank) -> byUser.merge(player.userId(), rank, GameStage::betterRank));
        if (byUser.size() > GameType.SEATS_MAX || !ranks.values().stream().allMatch(GameStage::isRank))
        {
            throw new IllegalArgumentException("a result has a rank from 0 to 200 for each of at most 200 players");
        }
        if (!hasResult)
        {
            hasResult = true;
            listener.onResult(byUser.keySet().stream().mapToLong(Long::longValue).toArray(),
                byUser.values().stream().mapToInt(Integer::intValue).toArray());
        }
    }

    private static boolean isRank(final int rank)
    {
        return rank >= 0 && rank <= GameType.SEATS_MAX;
    }

    /** Any rank is better than 0, which leaves a player unrated. */
    private static int betterRank(final int first, final int second)
    {
        return first == 0 || second == 0 ? first + second : Math.min(first, second);
    }

    @Override
    public void score(final Player player, final String board, final long value, final int subValue)
    {
        if (!AttributeSchema.isWord(board) || value < -Leaderboard.VALUE_MAX || value > Leaderboard.VALUE_MAX)
        {
            throw new IllegalArgumentException("a score needs a leaderboard of 1 to 12 of a-z 0-9 - _ . and a value " +
                "within Leaderboard.VALUE_MAX, not '" + board + "' and " + value);
        }
        if (++scoresOfTick > SCORES_PER_TICK_MAX)
        {
            throw new IllegalStateException("a tick has at most " + SCORES_PER_TICK_MAX + " scores");
        }
        if (player.hasAccount())
        {
            listener.onScore(board, player.accountId(), value, subValue);
        }
    }

    @Override
    public void record(final GameEvent event)
    {
        listener.onRecorded(event);
        event.clear();
    }

    @Override
    public void end()
    {
        isEnding = true;
        listener.onEnded();
    }

    @Override
    public long write(final Player player, final Change... changes)
    {
        if (writes == null)
        {
            throw new IllegalStateException(
                "the game type " + setup.type().name() + " does not use the store: see GameType.usesStore()");
        }
        return writes.write(Objects.requireNonNull(player, "player"), List.of(changes), tick());
    }

    private void scheduleRemoval(final int seat, final Removal removal)
    {
        if (canReceive(seat))
        {
            removals[seat] = removal;
            hasRemovals = true;
        }
    }

    private void checkSeat(final int seat)
    {
        if (seat < 0 || seat >= seatsMax())
        {
            throw new IllegalArgumentException("there is no seat " + seat);
        }
    }

    private static void checkState(final int key, final DirectBuffer payload, final int offset, final int length)
    {
        if (key < 0 || key >= STATE_KEYS_MAX)
        {
            throw new IllegalArgumentException("there is no state key " + key);
        }
        checkPayload(payload, offset, length);
    }

    private static void checkPayload(final DirectBuffer payload, final int offset, final int length)
    {
        if (length < 0 || length > OUTPUT_BYTES_MAX)
        {
            throw new IllegalArgumentException("an output has 0 to " + OUTPUT_BYTES_MAX + " bytes, not " + length);
        }
        payload.boundsCheck(offset, length);
    }

    private static void checkTimer(final int timer)
    {
        if (timer < 0 || timer >= TIMERS_MAX)
        {
            throw new IllegalArgumentException("there is no timer " + timer);
        }
    }

    private static void checkTicks(final int ticks)
    {
        if (ticks < 1)
        {
            throw new IllegalArgumentException("a timer is due in at least 1 tick, not " + ticks);
        }
    }
}

package io.muster.game;

import io.muster.game.runner.GameListener;
import io.muster.game.runner.GameRunner;
import io.muster.game.runner.GameSetup;
import io.muster.game.runner.GameTypeValidator;
import io.muster.game.runner.GameWrite;
import io.muster.game.runner.GroupCalls;
import io.muster.game.runner.PreparedGame;
import io.muster.game.runner.StateCheck;
import io.muster.game.typed.wire.GameShape;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Runs one game tick by tick and records everything that it sends: for unit tests of games.
 * <pre>
 *   final Rehearsal rehearsal = new Rehearsal(new ConnectFour.Type(), 42);
 *   rehearsal.join(0, "ann");
 *   rehearsal.join(1, "bob");
 *   rehearsal.input(0, move);
 *   rehearsal.tick();
 *   assertEquals(1, boardIn(rehearsal.lastOutputTo(1)).moves());
 * </pre>
 * It calls the game by the same rules as a game node and enforces the same limits, but rethrows the game's exceptions.
 * Its {@link #store} applies each write at once, and the game receives the outcome at the next tick. Not thread-safe.
 */
public final class Rehearsal
{
    /** An event sent to one seat. Two outputs are equal if their ticks, seats and bytes are. */
    public record Output(long tick, int seat, DirectBuffer payload)
    {
    }

    /**
     * An event that the game has recorded for the event stream.
     *
     * @param userId of the player, or 0.
     * @param fields a JSON object; empty if the fields were too long.
     */
    public record RecordedEvent(long tick, String name, long userId, String fields)
    {
    }

    /** A score that the game has made for an account. */
    public record Score(long tick, String board, long accountId, long value, int subValue)
    {
    }

    private record QueuedInput(int seat, DirectBuffer payload)
    {
    }

    private final GameSetup setup;
    private final GameRunner runner;
    private final StateCheck stateCheck;
    private final Set<String> flaws = new HashSet<>();
    private final RehearsalStore store;
    /** The fence of the last seat that each account has had here. */
    private final Map<Long, Long> fences = new HashMap<>();
    private final List<QueuedInput> inputs = new ArrayList<>();
    private final List<Output> outputs = new ArrayList<>();
    private final RehearsedTransfers transfers = new RehearsedTransfers();
    private final RehearsedRestores restores = new RehearsedRestores();
    private final List<Score> scores = new ArrayList<>();
    private final DirectBuffer[][] states;
    private final DirectBuffer[] broadcastStates = new DirectBuffer[GameShape.KEYS_MAX];
    private final List<RecordedEvent> recordedEvents = new ArrayList<>();
    private final List<Output> spectatorOutputs = new ArrayList<>();
    private final String[] releaseTexts;
    private String declineText = "";
    private boolean isFounded;
    private List<Integer> result = List.of();
    private Map<Long, Integer> resultByUser = Map.of();

    /** Starts a game without parameters, with the default number of seats. */
    public Rehearsal(final GameType type, final long seed)
    {
        this(type, seed, type.seatsMax(), GameParameters.NONE);
    }

    /** Starts a game without parameters, with the given number of seats. */
    public Rehearsal(final GameType type, final long seed, final int seatsMax)
    {
        this(type, seed, seatsMax, GameParameters.NONE);
    }

    /** Starts a game without parameters, with the default number of seats, on the store of another rehearsal. */
    public Rehearsal(final GameType type, final long seed, final RehearsalStore store)
    {
        this(type, seed, type.seatsMax(), GameParameters.NONE, store);
    }

    /** Starts a game with an empty store. */
    public Rehearsal(final GameType type, final long seed, final int seatsMax, final GameParameters parameters)
    {
        this(type, seed, seatsMax, parameters, new RehearsalStore());
    }

    /**
     * Starts a game. A {@link LoadingGame} has loaded when this returns.
     *
     * @throws IllegalArgumentException when the type violates its contract or does not allow that many seats.
     */
    public Rehearsal(
        final GameType type,
        final long seed,
        final int seatsMax,
        final GameParameters parameters,
        final RehearsalStore store)
    {
        this(type, seed, seatsMax, parameters, store, Origin.NONE);
    }

    /** Starts a match or a room with a code: without parameters, and with the default number of seats. */
    public Rehearsal(final GameType type, final long seed, final Origin origin)
    {
        this(type, seed, type.seatsMax(), GameParameters.NONE, new RehearsalStore(), origin);
    }

    /** Starts a match or a room with a code. */
    public Rehearsal(
        final GameType type,
        final long seed,
        final int seatsMax,
        final GameParameters parameters,
        final RehearsalStore store,
        final Origin origin)
    {
        this.store = store;
        GameTypeValidator.check(type);
        check(seatsMax >= type.seatsMin() && seatsMax <= type.seatsMax(), "the game does not allow that many seats");
        setup = new GameSetup(type, new AttributeSchema(type), seatsMax, seed, parameters, origin);
        states = new DirectBuffer[setup.placesMax()][GameShape.KEYS_MAX];
        releaseTexts = new String[setup.placesMax()];
        final PreparedGame prepared = new PreparedGame(setup);
        prepared.load();
        rethrow(prepared.failure());
        runner = new GameRunner(setup, prepared.game(), new Recorder());
        stateCheck = new StateCheck(runner);
        runner.setClock(ServiceRehearsal.START_MS);
        runner.init();
        applyEffects();
    }

    /** Requests a seat for a visitor, who takes it if the game agrees. Returns the game's decision. */
    public boolean join(final int seat, final String name)
    {
        return join(seat, new Player(seat + 1, name));
    }

    /** Requests a seat for a player with an account, which is loaded from the store. Returns the game's decision. */
    public boolean join(final int seat, final String name, final long accountId)
    {
        return join(seat, new Player(seat + 1, name).withAccount(new Account(accountId)));
    }

    /**
     * Requests a seat for a player, who takes it if the game agrees. Returns the game's decision, or false if the
     * room is locked, and for a visitor if the type requires an account.
     *
     * @param player its account has only an id. Balances and documents are loaded from the {@link #store}.
     */
    public boolean join(final int seat, final Player player)
    {
        check(!isOver() && !runner.isEnding() && !isTaken(seat), "the game is over, or the seat is taken");
        declineText = "";
        return (!isLocked() || player.arrival() == Arrival.RETURNED) &&
            admit(seat, player.hasAccount() ? load(player) : player);
    }

    /** A lock lets the first player or group in, and all players of a match before the first tick. */
    private boolean isLocked()
    {
        return room().isLocked() && isFounded && (setup.origin().matchId() == 0 || currentTick() > 0);
    }

    /** Requests a spectator's number for a visitor, who watches if the game agrees. Returns the game's decision. */
    public boolean spectate(final int spectator, final String name)
    {
        return spectate(spectator, new Player(seatsMax() + spectator + 1, name));
    }

    /**
     * Requests a spectator's number for a user, who watches if the game agrees. Returns the game's decision, or false
     * for a visitor if the type requires an account. Of an account the game gets only the id.
     */
    public boolean spectate(final int spectator, final Player player)
    {
        check(!isOver() && !isSpectating(spectator), "the game is over, or the spectator's number is taken");
        return admit(seatsMax() + spectator, player.withAccount(new Account(player.accountId())));
    }

    private boolean admit(final int place, final Player player)
    {
        final boolean isAsked = player.hasAccount() || !setup.type().requiresAccount();
        final boolean isGranted = isAsked && runner.joinAttempt(place, player);
        declineText = isAsked && !isGranted ? runner.declineText() : "";
        if (isGranted)
        {
            releaseTexts[place] = null;
            if (runner.isSpectator(place))
            {
                states[place] = broadcastStates.clone();
            }
            isFounded |= !runner.isSpectator(place);
            runner.join(place, player);
        }
        applyEffects();
        return isGranted;
    }

    private Player load(final Player player)
    {
        final long id = player.accountId();
        check(id > 0 && player.account().equals(new Account(id)),
            "the account needs a positive id and no contents: set those with store().preset");
        check(!isPlaying(id), "the account has a seat already");
        if (!setup.type().usesStore())
        {
            return player;
        }
        final Account account = store.load(id, setup.type());
        fences.put(id, store.fenceOf(id));
        store.watch(id, this);
        return player.withAccount(account);
    }

    /** Queues a change from outside for the next tick, if the account has a seat. */
    void queueChange(final long accountId, final BalanceChange change)
    {
        IntStream.range(0, seatsMax()).filter((it) -> isTaken(it) && runner.stage().player(it).accountId() == accountId)
            .forEach((seat) -> runner.queueChange(seat, change));
    }

    /** Queues a changed document for the next tick, if the account has a seat and the collection is read-only. */
    void queueDocument(final long accountId, final DocumentChange change)
    {
        IntStream.range(0, seatsMax()).filter((it) -> isTaken(it) && runner.stage().player(it).accountId() == accountId)
            .filter((it) -> setup.type().readOnlyCollections().contains(change.collection()))
            .forEach((seat) -> runner.queueDocument(seat, change));
    }

    boolean isPlaying(final long accountId)
    {
        return !isOver() && IntStream.range(0, seatsMax())
            .anyMatch((it) -> isTaken(it) && runner.stage().player(it).accountId() == accountId);
    }

    /** Removes a player that leaves. */
    public void leave(final int seat)
    {
        leave(seat, LeaveReason.LEFT);
    }

    /** Removes a player that leaves or whose grace time is over. */
    public void leave(final int seat, final LeaveReason reason)
    {
        check(isTaken(seat), "the seat is free");
        vacate(seat);
        runner.leave(seat, reason);
        applyEffects();
    }

    /** Removes a spectator that leaves. */
    public void stopSpectating(final int spectator)
    {
        check(isSpectating(spectator), "there is no such spectator");
        vacate(seatsMax() + spectator);
        runner.leave(seatsMax() + spectator, LeaveReason.LEFT);
        applyEffects();
    }

    /** Disconnects a player, who keeps the seat. */
    public void disconnect(final int seat)
    {
        check(isTaken(seat), "the seat is free");
        runner.disconnect(seat);
        applyEffects();
    }

    /** Reconnects a disconnected player. */
    public void reconnect(final int seat)
    {
        check(isTaken(seat), "the seat is free");
        runner.reconnect(seat);
        applyEffects();
    }

    /** Notifies the game that its node shall stop. */
    public void nodeStopping()
    {
        runner.nodeStopping();
        applyEffects();
    }

    /** Queues an input of a player; the game receives it at the next tick. */
    public void input(final int seat, final DirectBuffer payload, final int offset, final int length)
    {
        check(isTaken(seat), "the seat is free");
        check(length <= setup.type().inputBytesMax(), "the input is too long");
        inputs.add(new QueuedInput(seat, BufferCopies.of(payload, offset, length)));
    }

    /** Queues an input of a player; the game receives it at the next tick. */
    public void input(final int seat, final DirectBuffer payload)
    {
        input(seat, payload, 0, payload.capacity());
    }

    /**
     * Passes outcomes and queued inputs to the game, and advances it by one tick. Does nothing when it is over.
     *
     * @throws AssertionError once for each field that is beyond its {@code @Max} or has a value that no snapshot keeps,
     *                        and if a durable game cannot be saved.
     */
    public void tick()
    {
        if (!isOver())
        {
            runner.advance(currentTick() + 1);
            runner.deliverOutcomes();
            inputs.forEach((input) -> runner.input(input.seat, input.payload, 0, input.payload.capacity()));
            inputs.clear();
            runner.runTick();
            applyEffects();
            refuseTransfersOfUndecidedMatch();
            restores.isSkipping = false;
            final String flaw = stateCheck.flaw();
            if (flaw != null && flaws.add(flaw))
            {
                throw new AssertionError(flaw);
            }
        }
    }

    private void refuseTransfersOfUndecidedMatch()
    {
        if (setup.origin().matchId() != 0 && result.isEmpty() && resultByUser.isEmpty())
        {
            for (int seat = 0; seat < seatsMax() && !isOver(); seat++)
            {
                if (transfers.targetOf(seat) != null)
                {
                    refuseTransfer(seat, "INSTANCE_MATCHED");
                }
            }
        }
    }

    /** Simulates a host that has fallen behind: skips a number of ticks. */
    public void skipTicks(final int count)
    {
        restores.isSkipping = true;
        runner.advance(currentTick() + count);
    }

    /** Sets {@link Stage#nowMs}, which starts at {@link ServiceRehearsal#START_MS} and advances with the ticks. */
    public void setNowMs(final long nowMs)
    {
        runner.setClock(runner.timeOf(0) + nowMs - runner.stage().nowMs());
    }

    /** Runs a number of ticks. */
    public void ticks(final int count)
    {
        for (int i = 0; i < count; i++)
        {
            tick();
        }
    }

    /** Returns all events that were sent, to any seat, in order. */
    public List<Output> outputs()
    {
        return outputs;
    }

    /** Returns the events that were sent to one seat, in order. */
    public List<DirectBuffer> outputsTo(final int seat)
    {
        return outputs.stream().filter((output) -> output.seat == seat).map(Output::payload).toList();
    }

    /** Returns the last event that was sent to one seat. */
    public DirectBuffer lastOutputTo(final int seat)
    {
        final List<DirectBuffer> received = outputsTo(seat);
        check(!received.isEmpty(), "no event was sent to that seat");
        return received.get(received.size() - 1);
    }

    /** Returns the newest state that was sent to a seat under a key, or null. */
    public DirectBuffer stateOf(final int seat, final int key)
    {
        return states[seat][key];
    }

    /** Returns the events that were sent to one spectator, broadcasts included, in order. */
    public List<DirectBuffer> outputsToSpectator(final int spectator)
    {
        return spectatorOutputs.stream().filter((output) -> output.seat == spectator).map(Output::payload).toList();
    }

    /** Returns the newest state that a spectator has under a key, or null. */
    public DirectBuffer stateOfSpectator(final int spectator, final int key)
    {
        return states[seatsMax() + spectator][key];
    }

    /** True if there is a spectator with that number. */
    public boolean isSpectating(final int spectator)
    {
        return runner.stage().spectator(spectator) != null;
    }

    /** Returns the reason that the game gave for declining the last request to join or to spectate; empty for none. */
    public String declineText()
    {
        return declineText;
    }

    /** Returns the reason, possibly empty, with which the game has released the last player of a seat; or null. */
    public String releaseText(final int seat)
    {
        return releaseTexts[seat];
    }

    /** Returns the reason with which the game has released a spectator, as {@link #releaseText} does for a seat. */
    public String spectatorReleaseText(final int spectator)
    {
        return releaseTexts[seatsMax() + spectator];
    }

    /** Returns the room, with the lock, the listing and the label that the game has set. */
    public Room room()
    {
        return runner.room();
    }

    /** Returns the accounts that the game loads and writes. */
    public RehearsalStore store()
    {
        return store;
    }

    /** Returns the number of seats. */
    public int seatsMax()
    {
        return setup.seatsMax();
    }

    /** True if the seat has a player. */
    public boolean isTaken(final int seat)
    {
        return runner.stage().player(seat) != null;
    }

    /**
     * True if the game has ended. An end in the tick of a transfer waits for the reply, or for the next tick.
     */
    public boolean isOver()
    {
        return runner.isOver();
    }

    /** Returns the number of the last tick. */
    public long currentTick()
    {
        return runner.stage().tick();
    }

    /** Returns the attributes and tags that the game has set. */
    public InstanceDescription description()
    {
        return runner.stage().description();
    }

    /** Returns a snapshot of the game. Games that had the same calls write the same bytes. */
    public byte[] snapshot()
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final int length = runner.snapshot(buffer, 0);
        rethrow(runner.snapshotFailure());
        check(length >= 0, "the game does not support snapshots");
        return Arrays.copyOf(buffer.byteArray(), length);
    }

    /** Returns the events that the game has passed to {@link Stage#record}, in order. */
    public List<RecordedEvent> recordedEvents()
    {
        return recordedEvents;
    }

    /** Returns the ranks by seat that the game has reported; none before {@link Stage#result(int...)}. */
    public List<Integer> result()
    {
        return result;
    }

    /** Returns the ranks by user id that the game has reported; none before {@link Stage#result(Map)}. */
    public Map<Long, Integer> resultByUser()
    {
        return resultByUser;
    }

    /** Returns the scores that the game has made for accounts, in order. */
    public List<Score> scores()
    {
        return List.copyOf(scores);
    }

    /**
     * Returns a copy of the game that is restored from a snapshot, as on another machine. Both continue independently,
     * each with its own store. Recorded outputs and queued inputs are not copied.
     */
    public Rehearsal restored()
    {
        final byte[] snapshot = snapshot();
        check(!isOver(), "the game is over");
        final Rehearsal other = new Rehearsal(
            setup.type(), setup.seed(), setup.seatsMax(), setup.parameters(), store.copy(), setup.origin());
        other.result = result;
        other.isFounded = isFounded;
        other.resultByUser = resultByUser;
        other.fences.putAll(fences);
        fences.keySet().forEach((id) -> other.store.watch(id, other));
        other.runner.copyHostPart(runner);
        other.runner.restore(new UnsafeBuffer(snapshot), 0, snapshot.length);
        other.outputs.clear();
        other.spectatorOutputs.clear();
        other.recordedEvents.clear();
        System.arraycopy(broadcastStates, 0, other.broadcastStates, 0, broadcastStates.length);
        Arrays.stream(other.states).forEach((keys) -> Arrays.fill(keys, null));
        rethrow(other.runner.failure());
        return other;
    }

    /**
     * Checks from now on that the game survives a move. Before each step, such as a tick or a join, a copy is restored
     * from a snapshot. The copy gets the same step, and must then have the same state and have done the same.
     * Otherwise the step throws an {@link AssertionError} with the first field that differs.
     */
    public void checkRestores()
    {
        snapshot();
        runner.checkRestores(restores);
    }

    /** Returns the game. */
    public Game game()
    {
        return runner.game();
    }

    /** Returns the balance data that the game gets from {@link Stage#config}. */
    public <T extends Record> T config(final Class<T> record)
    {
        return runner().stage().config(record);
    }

    GameRunner runner()
    {
        return runner;
    }

    private void applyEffects()
    {
        runner.applyEffects();
        rethrow(runner.failure());
        restores.throwFinding();
    }

    /** Returns the destination of the last {@link Stage#transfer} for the player of a seat, or null. */
    public Destination transferOf(final int seat)
    {
        return targetOf(seat) instanceof final Destination destination ? destination : null;
    }

    /** Returns the target of the last transfer for the player of a seat, which may be a new instance; or null. */
    public TransferTarget targetOf(final int seat)
    {
        return transfers.targetOf(seat);
    }

    /**
     * Returns the seats of the last transfer for the player of a seat; none without a transfer. A party is the players
     * that have joined with the same {@link Player#partyId}.
     */
    public int[] groupOf(final int seat)
    {
        return transfers.groupOf(seat);
    }

    /**
     * Asks the game to let a player go.
     *
     * @return the player as the next game gets it, to {@link #join(int, Player)} another rehearsal with the same
     *     store; null if the game keeps the player.
     */
    public Player handOver(final int seat, final Destination destination)
    {
        check(isTaken(seat), "the seat is free");
        final Player player = runner.stage().player(seat);
        final DirectBuffer state = runner.handOver(seat, destination);
        if (state == null)
        {
            if (runner.isEnding())
            {
                transfers.close(seat);
            }
            applyEffects();
            return null;
        }

        leave(seat);
        return transferred(player, state);
    }

    /**
     * Asks the game to let a group go. If the game has asked and keeps a member, it gets TRANSFER_DECLINED for each.
     *
     * @param destination for a new instance any {@link Destination#instance}.
     * @return the players as the next game gets them, to {@link #arrive} in another rehearsal with the same store;
     *     none if the game keeps a member.
     */
    public List<Player> handOver(final int[] seats, final Destination destination)
    {
        check(seats.length > 0 && Arrays.stream(seats).allMatch(this::isTaken), "there is no seat, or one is free");
        final List<Player> members = Arrays.stream(seats).mapToObj(runner.stage()::player).toList();
        final boolean isAsked = targetOf(seats[0]) != null;
        transfers.close(seats);
        final List<DirectBuffer> handed = GroupCalls.handOver(runner, seats, destination);
        if (handed.size() < seats.length && isAsked)
        {
            GroupCalls.refuse(runner, seats, destination, "TRANSFER_DECLINED");
        }
        final List<Player> players = new ArrayList<>();
        for (int i = 0; handed.size() == seats.length && i < seats.length; i++)
        {
            vacate(seats[i]);
            GroupCalls.leave(runner, seats[i]);
            transfers.onDeparted(members.get(i), seats[i], destination);
            players.add(transferred(members.get(i), handed.get(i)));
        }
        applyEffects();
        return players;
    }

    /** Requests the first free seats for a group. Returns true if all have joined, and false if none has. */
    public boolean arrive(final List<Player> group)
    {
        final int[] seats = IntStream.range(0, seatsMax()).filter((it) -> !isTaken(it)).limit(group.size()).toArray();
        check(!isOver() && !runner.isEnding() && seats.length == group.size(), "the game is over, or lacks seats");
        declineText = "";
        if (isLocked() || setup.type().requiresAccount() && !group.stream().allMatch(Player::hasAccount))
        {
            return false;
        }
        final List<Player> members = group.stream().map((it) -> it.hasAccount() ? load(it) : it).toList();
        final boolean isGranted = GroupCalls.joinAttempt(runner, seats, members) < 0;
        declineText = isGranted ? "" : runner.declineText();
        for (int i = 0; isGranted && i < seats.length; i++)
        {
            releaseTexts[seats[i]] = null;
            isFounded = true;
            runner.join(seats[i], members.get(i));
        }
        applyEffects();
        return isGranted;
    }

    /** Brings a group from {@link #handOver(int[], Destination)} back to its seats, with a code: SEAT_DECLINED, say. */
    public void returnGroup(final List<Player> group, final String code)
    {
        for (final Player player : group)
        {
            final RehearsedTransfers.Departure departure = transfers.departureOf(player);
            check(departure != null, "the player has not left this game in a group");
            join(departure.seat(), player.withArrival(Arrival.RETURNED));
            runner.transferRefused(departure.seat(), departure.destination(), code);
            applyEffects();
        }
    }

    private static Player transferred(final Player player, final DirectBuffer state)
    {
        return new Player(player.userId(), player.name(), player.partyId(), 0, state, new Account(player.accountId()))
            .withGuild(player.guild()).withArrival(Arrival.TRANSFERRED);
    }

    /** Refuses the {@link #targetOf transfer} of a seat and its whole group, with a code such as AREA_FULL. */
    public void refuseTransfer(final int seat, final String code)
    {
        check(targetOf(seat) != null, "the game has asked for no transfer");
        final Destination destination = transferOf(seat) == null ? Destination.instance(0) : transferOf(seat);
        final int[] seats = groupOf(seat);
        transfers.close(seats);
        GroupCalls.refuse(runner, seats, destination, code);
        applyEffects();
    }

    private void vacate(final int seat)
    {
        inputs.removeIf((input) -> input.seat == seat);
        Arrays.fill(states[seat], null);
        transfers.close(seat);
    }

    private static void rethrow(final Throwable failure)
    {
        if (failure instanceof final RuntimeException thrown)
        {
            throw thrown;
        }
        if (failure instanceof final Error thrown)
        {
            throw thrown;
        }
        if (failure != null)
        {
            throw new IllegalStateException("the game failed to load", failure);
        }
    }

    private static void check(final boolean condition, final String message)
    {
        if (!condition)
        {
            throw new IllegalArgumentException(message);
        }
    }

    /** Records what the game sends to places that are taken. */
    private final class Recorder implements GameListener
    {
        @Override
        public void onEventSent(final int seat, final DirectBuffer payload, final int offset, final int length)
        {
            forEach(seat, (place) ->
            {
                final DirectBuffer copy = BufferCopies.of(payload, offset, length);
                if (runner.isSpectator(place))
                {
                    spectatorOutputs.add(new Output(currentTick(), place - seatsMax(), copy));
                }
                else
                {
                    outputs.add(new Output(currentTick(), place, copy));
                }
            });
        }

        @Override
        public void onStateSent(
            final int seat, final int key, final DirectBuffer payload, final int offset, final int length)
        {
            forEach(seat, (it) -> states[it][key] = BufferCopies.of(payload, offset, length));
            if (seat == ALL_SEATS)
            {
                broadcastStates[key] = BufferCopies.of(payload, offset, length);
            }
        }

        @Override
        public void onScore(final String board, final long accountId, final long value, final int subValue)
        {
            scores.add(new Score(currentTick(), board, accountId, value, subValue));
        }

        @Override
        public void onTransferAsked(final int seat, final Destination destination)
        {
            transfers.ask(runner, seat, destination);
        }

        @Override
        public void onGroupAsked(final int[] seats, final boolean isParty, final TransferTarget target)
        {
            transfers.ask(runner.stage(), seats, isParty, target);
        }

        @Override
        public boolean awaitsTransfers()
        {
            return transfers.isAwaited(runner);
        }

        @Override
        public void onWrite(final GameWrite write)
        {
            final Long fence = fences.get(write.accountId());
            runner.queueOutcome(fence != null ? store.apply(write, fence, Rehearsal.this) :
                WriteOutcome.refused(write.number(), write.accountId(), WriteOutcome.Cause.OWNER_FOREIGN));
        }

        @Override
        public void onSeatReleased(final int seat)
        {
            // The seat becomes free when the game's method has returned.
        }

        @Override
        public void onResult(final int[] ranks)
        {
            result = Arrays.stream(ranks).boxed().toList();
        }

        @Override
        public void onResult(final long[] userIds, final int[] ranks)
        {
            resultByUser = IntStream.range(0, ranks.length).boxed()
                .collect(Collectors.toUnmodifiableMap((i) -> userIds[i], (i) -> ranks[i]));
        }

        @Override
        public void onRecorded(final GameEvent event)
        {
            recordedEvents.add(
                new RecordedEvent(currentTick(), event.name(), event.userId(), event.fields().toString()));
        }

        @Override
        public void onEnded()
        {
            // The game is terminated when its method has returned.
        }

        @Override
        public void onSeatVacated(final int seat)
        {
            releaseTexts[seat] = runner.releaseText(seat);
            vacate(seat);
        }

        @Override
        public void onFailed(final Throwable thrown)
        {
            // Rethrown when the game's method has returned.
        }

        private void forEach(final int seat, final IntConsumer action)
        {
            IntStream.range(0, runner.placesMax())
                .filter((it) -> (seat == ALL_SEATS || seat == it) && runner.canReceive(it)).forEach(action);
        }
    }
}

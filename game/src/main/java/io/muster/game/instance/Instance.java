package io.muster.game.instance;

import io.muster.codecs.CrashKind;
import io.muster.codecs.HandOverDecoder;
import io.muster.codecs.HandOverGroupDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import io.muster.codecs.StepKind;
import io.muster.codecs.seat.Causes;
import io.muster.game.Arrival;
import io.muster.game.BalanceChange;
import io.muster.game.Game;
import io.muster.game.GameRandom;
import io.muster.game.GameType;
import io.muster.game.LeaveReason;
import io.muster.game.WriteOutcome;
import io.muster.game.crash.Crash;
import io.muster.game.engine.EngineGame;
import io.muster.game.engine.EngineType;
import io.muster.game.guard.GameThread;
import io.muster.game.guard.LeakWatch;
import io.muster.game.guard.StepStopped;
import io.muster.game.journal.Journal;
import io.muster.game.journal.JournaledGame;
import io.muster.game.journal.MessageConverter;
import io.muster.game.old.OldInstanceRule;
import io.muster.game.progress.TickHistogram;
import io.muster.game.runner.GameRunner;
import io.muster.game.runner.PreparedGame;
import io.muster.game.runner.StateCheck;
import io.muster.game.store.InstanceAccounts;
import io.muster.game.store.SeatOffer;
import io.muster.game.store.StoreReply;
import io.muster.node.time.RunClock;
import org.agrona.DirectBuffer;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The life of one game: its start, the players that the master offers and removes, its ticks and its end.
 * <p>
 * Every event and every packet ends with {@link #applyEffects}, when no method of the game runs. There the game's
 * actions take effect: it threw, ended, released a player, or exceeded the limit of unacknowledged outputs. An instance
 * that is over remains, without its game, until {@link SeatClosing} has ended all seats.
 */
public final class Instance implements InstanceAccounts.JoinListener
{
    private enum State
    {
        RUNNING, LINGERING, GONE
    }

    private static final long CLOCK_ERROR_MS_MAX = 500;
    private static final long ATTACH_NS_MAX = TimeUnit.SECONDS.toNanos(3);

    /** The position of the instance in a tick wheel. Only the wheel uses these four fields. */
    TickWheel wheel;
    int wheelSlot;
    int wheelIndex;
    long wheelRound;
    final TickHistogram tickTimes = new TickHistogram();

    /** Receive the steps for a standby, for the disk, and for both. */
    InstanceSteps standbySteps = InstanceSteps.NONE;
    InstanceSteps diskSteps = InstanceSteps.NONE;
    InstanceSteps steps = InstanceSteps.NONE;

    private final long id;
    private final GameType type;
    final InstanceHost host;
    final PreparedGame prepared;
    final JournaledGame game;
    final GameRunner runner;
    final Seats seats;
    final PlayerInputs inputs;
    /** Null if the game does not use the store. */
    final InstanceAccounts accounts;
    private final SeatClosing closing;
    final GameActions actions;
    final Departures departures = new Departures(this);
    private final Arrivals arrivals = new Arrivals(this);
    private final SeatTraffic traffic;
    private final LeakWatch leaks = new LeakWatch();
    final RoomReports reports;
    final boolean hasSnapshot;
    private State state = State.RUNNING;
    private SeatReason endReason = SeatReason.INSTANCE_ENDED;
    private String endText = "";
    private boolean isOverReported;

    /**
     * Creates an instance of a game, which must have loaded if it needs to. Continue with {@link #start}.
     *
     * @param host a copy for this instance alone.
     */
    public Instance(final long id, final PreparedGame prepared, final InstanceHost host)
    {
        this.id = id;
        this.prepared = prepared;
        this.host = host;
        type = prepared.setup().type();
        hasSnapshot = prepared.hasSnapshot();
        game = (type instanceof EngineType ? Journal.off() : host.journal()).of(id, prepared);
        seats = new Seats(prepared.setup(), host);
        inputs = new PlayerInputs(id, type, seats, host);
        accounts = type.usesStore() ? new InstanceAccounts(id, prepared.setup(), host.store(), this) : null;
        closing = new SeatClosing(id, seats, inputs, host);
        actions = new GameActions(id, prepared.setup(), game, seats, closing, accounts, departures, arrivals, host);
        runner = actions.runner;
        traffic = new SeatTraffic(id, seats, inputs, closing, actions, host);
        reports = new RoomReports(id, runner, host);
    }

    /**
     * Starts the game. Returns false if it threw, or is durable and cannot be saved. Then there is no instance, and the
     * caller notifies the master.
     */
    public boolean start(final boolean isDurable)
    {
        runner.setRules(host.master().level());
        runner.setClock(host.events().nowMs());
        if (prepared.failure() == null && runner.init() && isDurable)
        {
            abortFor(new StateCheck(runner).obstacleToDurability());
        }
        final boolean isStarted = prepared.failure() == null && runner.failure() == null;
        if (!isStarted)
        {
            state = State.GONE;
            seats.clearBroadcasts();
            final boolean isLoaded = prepared.failure() == null;
            reportFailure(isLoaded ? CrashKind.NOT_STARTED : CrashKind.NOT_LOADED,
                isLoaded ? runner.failure() : prepared.failure());
        }
        return isStarted;
    }

    private void abortFor(final String flawOrNull)
    {
        if (flawOrNull != null)
        {
            runner.abort(new IllegalStateException(flawOrNull));
        }
    }

    public long id()
    {
        return id;
    }

    public GameType type()
    {
        return type;
    }

    /** Returns the generator of the game, which gets its key before {@link #start}. */
    public GameRandom random()
    {
        return runner.stage().random();
    }

    /** Returns the handlers of packets. The caller continues with {@link #applyEffects}. */
    public SeatTraffic traffic()
    {
        return traffic;
    }

    /** Tells the master who is admitted. To be called when the master has been told of the start. */
    public void describeAccess()
    {
        reports.sendAccess();
    }

    /** Returns the code that refuses players after the end of the game. */
    RefusalCode endCode()
    {
        return Causes.codeOf(runner.failure() == null ? endReason : SeatReason.GAME_FAILED);
    }

    SeatReason endReason()
    {
        return endReason;
    }

    /** True if the instance has ended completely and can be removed: none of its outputs waits for a standby. */
    public boolean isClosed()
    {
        return isGone() && steps == InstanceSteps.NONE;
    }

    /** True if the instance has ended and has freed all seats. */
    public boolean isGone()
    {
        return state == State.GONE;
    }

    /** True until the game is over. */
    public boolean isRunning()
    {
        return state == State.RUNNING;
    }

    /**
     * Handles an offered seat. A repeated offer to the player who already has the seat is accepted again. If the game
     * uses the store, the account is loaded first, while the game continues.
     */
    public void offerSeat(final SeatOffer offer, final long nowNs)
    {
        steps.onTime(nowNs);
        final long userId = offer.player().userId();
        final Seat taken = seats.of(userId);
        if (taken == null && offer.journey().isOfGroup())
        {
            arrivals.onOffered(offer);
        }
        if (taken != null && (taken.isSpectator ? offer.isSpectator() : taken.number == offer.seat()))
        {
            host.master().seatAccepted(id, userId, offer.eventSeq());
        }
        else if (host.stepLimits().refuses(offer.player()) && !offer.isSpectator())
        {
            decline(offer, RefusalCode.PLAYER_STOPS_GAMES);
        }
        else if (type.requiresAccount() && !offer.player().hasAccount() && !offer.isSpectator())
        {
            decline(offer, RefusalCode.ACCOUNT_REQUIRED);
        }
        else if (placeFor(offer) == Seats.NO_PLACE || isLockedFor(offer))
        {
            joinAsOffered(offer.alone(), nowNs);
        }
        else if (accounts == null || !offer.player().hasAccount() || offer.isSpectator())
        {
            arrivals.onReady(offer, nowNs);
        }
        else if (!accounts.isLoading(offer))
        {
            steps.onStep(StepKind.LOAD, offer.player().accountId(), offer.fence(), "");
            accounts.load(offer, prepared.watchesBalances(), nowNs);
        }
        steps.onStep(StepKind.EFFECTS, 0, 0, "");
        applyEffects(nowNs);
    }

    /** Handles a loaded account, or queues the outcome of a write or a change from outside for the next tick. */
    public void on(final StoreReply reply, final long nowNs)
    {
        steps.onTime(nowNs);
        if (!arrivals.takes(reply, nowNs))
        {
            apply(reply, nowNs);
        }
        steps.onStep(StepKind.EFFECTS, 0, 0, "");
        applyEffects(nowNs);
    }

    void apply(final StoreReply reply, final long nowNs)
    {
        if (accounts != null && accounts.isLedgerStep(reply))
        {
            onLedger(reply.fence(), reply.entry(), reply.change());
        }
        final int seat = reply.documents().isEmpty() ? Game.NO_SEAT : accounts.seatOf(reply);
        for (int i = 0; seat != Game.NO_SEAT && i < reply.documents().size(); i++)
        {
            steps.onDocument(seat, reply.documents().get(i));
            runner.queueDocument(seat, reply.documents().get(i));
        }
        final WriteOutcome outcome = accounts == null ? null : accounts.on(reply, nowNs);
        if (outcome != null)
        {
            if (outcome.result() != WriteOutcome.Result.REFUSED && !outcome.balances().isEmpty())
            {
                seats.reportBalances(accounts.seatOf(reply));
            }
            onOutcome(reply.fence(), outcome);
        }
    }

    void onOutcome(final long fence, final WriteOutcome outcome)
    {
        steps.onOutcome(fence, outcome);
        accounts.onOutcome(outcome.accountId(), fence);
        if (outcome.number() != 0)
        {
            runner.queueOutcome(outcome);
        }
    }

    void onLedger(final long fence, final long entry, final BalanceChange change)
    {
        steps.onLedger(fence, entry, change);
        final int seat = accounts.onLedger(fence, entry);
        if (change != null)
        {
            runner.queueChange(seat, change);
        }
    }

    @Override
    public boolean joinLoaded(final SeatOffer offer, final long nowNs)
    {
        steps.onJoin(offer, true);
        return join(offer, nowNs);
    }

    void joinAsOffered(final SeatOffer offer, final long nowNs)
    {
        steps.onJoin(offer, false);
        join(offer, nowNs);
    }

    /** Returns false if a single player is declined. The account of a member is released with its whole group. */
    private boolean join(final SeatOffer offer, final long nowNs)
    {
        if (offer.journey().isOfGroup())
        {
            arrivals.join(offer, nowNs);
            return true;
        }
        if (!admits(offer))
        {
            return false;
        }
        final int place = placeFor(offer);
        if (!runner.joinAttempt(place, offer.player()))
        {
            declineForGame(offer);
            arrivals.settle(true);
            return false;
        }
        if (arrivals.mayTurnBack(offer))
        {
            arrivals.seat(List.of(offer), nowNs);
            return true;
        }
        arrivals.seatAlone(place, offer, nowNs);
        if (offer.journey().refusal() != RefusalCode.NONE)
        {
            actions.vacateReleased(nowNs);
            runner.transferRefused(place, offer.journey().destination(), offer.journey().refusal().name());
        }
        return true;
    }

    /** True if the game may be asked. Otherwise the offer is declined. */
    boolean admits(final SeatOffer offer)
    {
        if (placeFor(offer) == Seats.NO_PLACE)
        {
            decline(offer, offer.isSpectator() && isOpen() ? RefusalCode.SPECTATORS_FULL : RefusalCode.NONE);
            return false;
        }
        if (isLockedFor(offer))
        {
            decline(offer, RefusalCode.INSTANCE_LOCKED);
            return false;
        }
        return true;
    }

    void accept(final SeatOffer offer)
    {
        host.master().seatAccepted(id, offer.player().userId(), offer.eventSeq());
    }

    void seat(final int place, final SeatOffer offer, final long nowNs)
    {
        seats.take(place, offer, nowNs);
        runner.join(place, offer.player());
    }

    /** False once the game has ended, also while it still hands players over. */
    private boolean isOpen()
    {
        return runner.isRunning() && !runner.isEnding();
    }

    private boolean isLockedFor(final SeatOffer offer)
    {
        return runner.room().isLocked() && !offer.isSpectator() && offer.player().arrival() != Arrival.RETURNED &&
            !isOfFounder(offer);
    }

    /** The master gives the first seat to the creator, and the members of a group are asked before the first joins. */
    private boolean isOfFounder(final SeatOffer offer)
    {
        return seats.at(0).lastUserId == 0 && (offer.seat() == 0 || offer.journey().isOfGroup()) &&
            !OldInstanceRule.PARTIAL_STARTS.holdsFor(runner.stage());
    }

    private int placeFor(final SeatOffer offer)
    {
        final boolean mayJoin =
            state == State.RUNNING && !runner.isEnding() && seats.of(offer.player().userId()) == null;
        return mayJoin ? seats.freePlaceFor(offer) : Seats.NO_PLACE;
    }

    @Override
    public void decline(final SeatOffer offer, final RefusalCode code)
    {
        decline(offer, code, "");
    }

    void declineForGame(final SeatOffer offer)
    {
        decline(offer, RefusalCode.NONE, runner.isRunning() ? runner.declineText() : "");
    }

    private void decline(final SeatOffer offer, final RefusalCode code, final String text)
    {
        arrivals.cancel(offer.player().userId());
        final RefusalCode cause = code == RefusalCode.NONE && !isOpen() ? endCode() : code;
        host.counters().seatsDeclined.increment();
        host.master().seatDeclined(id, offer.player().userId(), offer.eventSeq(), cause, text);
    }

    /** Removes a player, on behalf of the master. The game gets the queued inputs first, the player the outputs. */
    public void vacate(final long userId, final LeaveReason reason, final long nowNs)
    {
        step(StepKind.VACATE, userId, MessageConverter.reason(reason).value(), "", nowNs);
        arrivals.cancel(userId);
        final Seat queued = seats.of(userId);
        if (queued != null && queued.isPlaying() && queued.inputsQueued() > 0)
        {
            applyQueuedInputs(nowNs);
        }
        final Seat seat = seats.of(userId);
        if (seat != null)
        {
            if (seat.isPlaying() && runner.isRunning())
            {
                actions.leave(seat, reason);
            }
            closing.free(seat, nowNs);
        }
        else if (accounts != null)
        {
            accounts.cancel(userId);
        }
        applyEffects(nowNs);
    }

    /** Handles the reply to a request for the transfer of one player. */
    public void on(final HandOverDecoder event, final long nowNs)
    {
        step(event.buffer(), event.offset(), event.sbeDecodedLength(), nowNs);
        departures.on(event, nowNs);
        applyEffects(nowNs);
    }

    /** Handles the reply to a request for the transfer of a group. */
    public void on(final HandOverGroupDecoder event, final long nowNs)
    {
        step(event.buffer(), event.offset(), event.sbeDecodedLength(), nowNs);
        departures.on(event, nowNs);
        applyEffects(nowNs);
    }

    private void step(final DirectBuffer event, final int bodyOffset, final int bodyLength, final long nowNs)
    {
        steps.onTime(nowNs);
        steps.onPacket(
            event, bodyOffset - MessageHeaderDecoder.ENCODED_LENGTH, MessageHeaderDecoder.ENCODED_LENGTH + bodyLength);
    }

    /**
     * Terminates the game on behalf of the master. The players get its last outputs as after any other end.
     *
     * @param text for the players, or empty.
     */
    public void end(final SeatReason reason, final String text, final long nowNs)
    {
        step(StepKind.END, 0, reason.value(), text, nowNs);
        if (reason == SeatReason.ABANDONED && isOpen() && prepared.game() instanceof EngineGame engine &&
            engine.awaitResult())
        {
            return;
        }
        if (state == State.RUNNING)
        {
            applyQueuedInputs(nowNs);
            if (runner.isRunning())
            {
                endReason = reason;
                endText = text;
                runner.terminate();
            }
            applyEffects(nowNs);
        }
    }

    /** Marks the players of a lost session node as disconnected, until their next packet arrives. */
    void onNodeGone(final int nodeId, final long nowNs)
    {
        if (!diskSteps.awaitsPlayers())
        {
            step(StepKind.NODE_GONE, nodeId, 0, "", nowNs);
            traffic.onNodeGone(nodeId);
            applyEffects(nowNs);
        }
    }

    /** Notifies the game that this node shall stop. Its actions take effect at the next tick. */
    void nodeStopping(final long nowNs)
    {
        step(StepKind.NODE_STOPPING, 0, 0, "", nowNs);
        runner.nodeStopping();
    }

    private void step(final StepKind kind, final long stepId, final long number, final String text, final long nowNs)
    {
        steps.onTime(nowNs);
        steps.onStep(kind, stepId, number, text);
    }

    /** Terminates the game of an instance that the master has removed, after its queued inputs. */
    public void stop(final long nowNs)
    {
        step(StepKind.STOP, 0, 0, "", nowNs);
        if (state == State.RUNNING)
        {
            applyQueuedInputs(nowNs);
        }
        abandon(nowNs);
    }

    /** Terminates the game at once. The master is not notified. */
    void abandon(final long nowNs)
    {
        if (state == State.RUNNING)
        {
            runner.terminate();
            recordSnapshot();
            if (runner.failure() != null)
            {
                reportFailure(CrashKind.THREW, runner.failure());
            }
        }
        close(nowNs);
    }

    /** Passes the queued inputs to the game between two ticks, since their player or the game has no further tick. */
    void applyQueuedInputs(final long nowNs)
    {
        inputs.applyTo(runner);
        actions.apply(nowNs);
    }

    /**
     * Runs one tick: passes the outcomes of writes and the queued inputs to the game, and advances it by one step.
     * While the spool is full or earlier outputs pile up, the tick is skipped.
     */
    public void tick(final long newTick, final long nowNs)
    {
        if (steps.isPaused(nowNs))
        {
            wheelRound += newTick - runner.stage().tick();
            inputs.isHeldUp = true;
        }
        else if (seats.isCongested(steps.heldBytes(), nowNs))
        {
            inputs.isHeldUp = true;
            host.counters().ticksSkipped.increment();
        }
        else if (!steps.isStalled())
        {
            correctClock(newTick, nowNs);
            if (newTick % type.ticksPerSecond() == 0 && !OldInstanceRule.PLAIN_TIME.holdsFor(runner.stage()))
            {
                findAbsent(nowNs);
                if ((closing.mayWait() || runner.isEnding()) && host.counters().masterLate.get() != 0)
                {
                    restartWaits(nowNs);
                }
            }
            tick(newTick, accounts != null && accounts.isPaused(), nowNs);
        }
    }

    /** No session node can report a player that has lost its connection before it was attached. */
    private void findAbsent(final long nowNs)
    {
        for (int place = 0; place < seats.places() && isRunning() && !diskSteps.awaitsPlayers(); place++)
        {
            final Seat seat = seats.at(place);
            if (!seat.isAttached() && seat.isPlaying() && !seat.isSpectator &&
                nowNs - seat.takenNs >= RunClock.INSTANCE.stretch(ATTACH_NS_MAX) &&
                !runner.stage().isDisconnected(seat.number))
            {
                onAbsent(seat.userId, nowNs);
            }
        }
    }

    void onAbsent(final long userId, final long nowNs)
    {
        step(StepKind.ABSENT, userId, 0, "", nowNs);
        final Seat seat = seats.of(userId);
        traffic.detach(userId, seat == null ? 0 : seat.attachment);
        applyEffects(nowNs);
    }

    /** Without the master, no player can come back for its last outputs, and no transfer gets its reply. */
    void restartWaits(final long nowNs)
    {
        step(StepKind.MASTER_LATE, 0, 0, "", nowNs);
        closing.restartWaits(nowNs);
        departures.requests.restartWait(runner.stage().tick());
    }

    /** A clock that is behind, as after a restart, jumps. A clock that is ahead stands still, and never goes back. */
    private void correctClock(final long newTick, final long nowNs)
    {
        final long nodeMs = host.events().nowMs();
        final long lagMs = nodeMs - runner.timeOf(newTick);
        if (Math.abs(lagMs) > CLOCK_ERROR_MS_MAX && nodeMs > 0 && isRunning() &&
            !OldInstanceRule.PLAIN_TIME.holdsFor(runner.stage()))
        {
            setClock(runner.timeOf(0) + Math.max(lagMs, runner.stage().nowMs() - runner.timeOf(newTick)), nowNs);
        }
    }

    void setClock(final long tickZeroMs, final long nowNs)
    {
        step(StepKind.CLOCK, tickZeroMs, 0, "", nowNs);
        runner.setClock(tickZeroMs);
        game.recordClock(tickZeroMs);
    }

    void tick(final long newTick, final boolean isPaused, final long nowNs)
    {
        step(StepKind.TICK, newTick, isPaused ? 1 : 0, "", nowNs);
        final long startBytes = GameThread.allocatedBytes();
        if (accounts != null)
        {
            accounts.expire(nowNs);
            if (accounts.isStoreBehind() && newTick % Math.max(1, type.ticksPerSecond() / 2) == 0)
            {
                seats.reportStoreOutage(id, isPaused);
            }
        }
        if (state == State.RUNNING && !isPaused)
        {
            final long previousTick = runner.stage().tick();
            runner.advance(newTick);
            game.advance(newTick);
            runner.deliverOutcomes();
            inputs.applyTo(runner);
            runner.runTick();
            departures.refuseEarly(nowNs);
            departures.repeatAfterEnd(previousTick);
            reports.sendChanges(newTick);
            // Only dev has these checks. A live game must not end for a long text.
            if (host.restoreChecks() != null && (newTick - 1) % type.ticksPerSecond() == 0 && runner.isRunning())
            {
                abortFor(new StateCheck(runner).flaw());
            }
        }
        applyEffects(nowNs);
        if (state == State.RUNNING && !runner.isEnding())
        {
            recordSnapshot();
        }
        seats.flush(id, nowNs);
        steps.onTicked();
        // The runner survives an error in a snapshot, but an endless snapshot would hold up the worker again and again.
        final StepStopped stop = !runner.isRunning() ? null : GameThread.stopOfStep() != null ?
            GameThread.stopOfStep() : leaks.afterTick(prepared.game(), type instanceof EngineType ? 0 :
            GameThread.allocatedBytes() - startBytes);
        if (stop != null)
        {
            runner.abort(stop);
            applyEffects(nowNs);
        }
    }

    /** Applies the actions of the game, and advances the seats that end. To be called when no method of it runs. */
    public void applyEffects(final long nowNs)
    {
        if (state == State.RUNNING)
        {
            arrivals.releaseUnseated();
            actions.apply(nowNs);
            completeDepartures(nowNs);
            releaseDocuments();
            if (!runner.isRunning())
            {
                becomeOver(nowNs);
            }
        }
        if (state == State.RUNNING)
        {
            reports.sendAccess();
            closing.poll(nowNs);
        }
        else if (state == State.LINGERING)
        {
            linger(nowNs);
        }
    }

    private void completeDepartures(final long nowNs)
    {
        for (Seat seat = closing.nextToLeave(nowNs); seat != null && runner.isRunning();
            seat = closing.nextToLeave(nowNs))
        {
            actions.leave(seat, MessageConverter.reason(seat.end.leaveReason.value()));
            closing.closeLeft(seat, nowNs);
            actions.apply(nowNs);
        }
    }

    private void becomeOver(final long nowNs)
    {
        if (runner.failure() == null)
        {
            recordSnapshot();
        }
        else
        {
            if (StepStopped.isCostly(runner.failure()))
            {
                onStopped();
            }
            reportFailure(CrashKind.THREW, runner.failure());
            endReason = SeatReason.GAME_FAILED;
            endText = "";
        }
        state = State.LINGERING;
        closing.closeAll(endReason, endText, nowNs);
        inputs.clear();
    }

    /** The instance lingers for its players, but its game may hold most of the heap. */
    private void onStopped()
    {
        game.release();
        prepared.release();
        steps.onStopped();
        if (inputs.failed != null)
        {
            host.stepLimits().onStopped(inputs.failed.player());
        }
    }

    /** Most games that end have nobody to wait for. Then one command to the master is enough. */
    private void linger(final long nowNs)
    {
        if (!closing.areAllDone(endReason, nowNs))
        {
            if (!isOverReported)
            {
                isOverReported = true;
                host.master().instanceOver(id, endReason);
            }
            closing.poll(nowNs);
        }
        if (closing.areAllDone(endReason, nowNs))
        {
            host.master().instanceEnded(id, endReason);
            close(nowNs);
        }
    }

    /** The players of a game that is over need not wait for its last acknowledgements before they play again. */
    private void releaseDocuments()
    {
        if (accounts != null && !runner.isRunning())
        {
            arrivals.clear();
            accounts.releaseAll(true);
        }
        else if (accounts != null)
        {
            accounts.releaseEnded();
        }
    }

    private void recordSnapshot()
    {
        if (!game.recordSnapshot(runner))
        {
            host.counters().statesFailed.increment();
        }
    }

    void close(final long nowNs)
    {
        state = State.GONE;
        arrivals.clear();
        if (accounts != null)
        {
            accounts.releaseAll(false);
            accounts.onClosed();
        }
        for (int i = 0; i < seats.places(); i++)
        {
            if (seats.at(i).isTaken())
            {
                closing.free(seats.at(i), nowNs);
            }
        }
        seats.clearBroadcasts();
        inputs.clear();
    }

    private void reportFailure(final CrashKind kind, final Throwable failure)
    {
        host.counters().gamesFailed.increment();
        if (!(failure instanceof EngineGame.ServerFailure))
        {
            host.failures().onError(new GameFailure(
                Crash.of(id, type.name(), runner.stage().tick(), kind, failure), inputs.failed, failure));
        }
    }
}

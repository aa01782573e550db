package io.muster.game.runner;

import io.muster.game.Account;
import io.muster.game.Arrival;
import io.muster.game.BalanceChange;
import io.muster.game.Destination;
import io.muster.game.Document;
import io.muster.game.DocumentChange;
import io.muster.game.Game;
import io.muster.game.LeaveReason;
import io.muster.game.Player;
import io.muster.game.Stage;
import io.muster.game.WriteOutcome;
import io.muster.game.old.InstanceRules;
import io.muster.game.old.OldInstanceRule;
import io.muster.game.old.OldJarRule;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.function.ObjLongConsumer;

/**
 * Calls the methods of one game in the correct order.
 * <pre>
 *   init (joinAttempt join | leave | disconnect | reconnect | advance deliverOutcomes input* runTick)* terminate
 * </pre>
 * The host calls {@link #applyEffects} after each of them, when no method of the game runs. It frees the seats that the
 * game released, and terminates a game that has ended. A replay makes the calls of the journal instead, and uses
 * {@link #vacateSeats} only.
 * <p>
 * A <i>place</i> is a seat or the position of a spectator. The seats come first, so spectator n has the place
 * {@code seatsMax + n}. The host chooses free places, and passes them to all methods that have a seat. The runner
 * calls the game's methods for a player or for a spectator accordingly.
 * <p>
 * While a method of the game runs, the thread's context class loader is that of the game.
 * <p>
 * A game that has thrown is not called any more; {@link #failure} returns the cause. Errors of the JVM are rethrown,
 * except a {@link StackOverflowError} and an {@link OutOfMemoryError} after which the heap has room again.
 */
public final class GameRunner
{
    final GameListener listener;
    final GameStage stage;
    private final GameSetup setup;
    private final Game game;
    private final ClassLoader loader;
    private final StepValues values;
    private boolean isOver;
    private Throwable failure;
    private Throwable snapshotFailure;
    private GameLog outerLog;

    static
    {
        GameErrors.load();
    }

    /** @param game of the setup's type, or a {@link WrappingGame}. A game that is null must not be started. */
    public GameRunner(final GameSetup setup, final Game game, final GameListener listener)
    {
        this.setup = setup;
        this.game = game;
        loader = authored() == null ? null : authored().getClass().getClassLoader();
        this.listener = listener;
        stage = new GameStage(setup, listener);
        values = new StepValues(setup.type().saved());
    }

    /** Sets the {@link InstanceRules} before {@link #init}, as a journal has them. Otherwise they are the newest. */
    public void setRules(final int number)
    {
        stage.recordedRules = Math.min(number, InstanceRules.NEWEST);
    }

    /** Runs restored copies beside the game from now on, and tells a host if one differs. */
    public void checkRestores(final RestoreCheck.Host host)
    {
        stage.check = stage.check == null ? new RestoreCheck(this, host) : stage.check;
    }

    /** Sets all that the host keeps for a game as in another game with the same setup: to restore a state. */
    public void copyHostPart(final GameRunner from)
    {
        stage.copyFrom(from.stage);
        restoreWrites(from);
    }

    Game authored()
    {
        return game instanceof final WrappingGame wrapper ? wrapper.wrapped() : game;
    }

    /** Starts the game. Returns false if it threw. */
    public boolean init()
    {
        call((it) -> it.game.init(stage));
        return failure == null;
    }

    /**
     * Returns the game's decision if a player may take a free place. The host has checked the lock. A document that
     * cannot be read declines the player. Otherwise a player that returns from a transfer is never declined.
     */
    public boolean joinAttempt(final int seat, final Player player)
    {
        stage.declineText = "";
        stage.answer = false;
        stage.isDeciding = true;
        call((it) -> it.stage.answer = it.accepts(seat, player));
        stage.isDeciding = false;
        return (Boolean)stage.answer;
    }

    private boolean accepts(final int seat, final Player player)
    {
        final Document unreadable = SavedDocuments.firstUnreadable(setup.type().saved(), player.account());
        if (unreadable != null)
        {
            stage.declineText = unreadableText(unreadable);
            return false;
        }

        final boolean isBack = player.arrival() == Arrival.RETURNED;
        final boolean isLocked = stage.room.isLocked() && OldInstanceRule.PARTIAL_STARTS.holdsFor(stage);
        return isSpectator(seat) ? game.spectateAttempt(seat - setup.seatsMax(), player) :
            (isBack || !isLocked) && (game.joinAttempt(seat, player) || isBack);
    }

    private static String unreadableText(final Document document)
    {
        return "DOCUMENT_UNREADABLE " + document.collection() + "/" + document.name();
    }

    /** True while the game is in {@link #joinAttempt}. */
    public boolean isDeciding()
    {
        return stage.isDeciding;
    }

    /** Returns the reason that the game gave in the last {@link #joinAttempt}; empty for none. */
    public String declineText()
    {
        return stage.declineText;
    }

    /** Seats a player or a spectator that the game has accepted. */
    public void join(final int seat, final Player player)
    {
        if (stage.writes != null)
        {
            // These changes are of the previous player of the seat. The new player's load includes its own.
            stage.writes.outcomes.removeIf((it) -> it instanceof GameWrites.QueuedChange old && old.seat() == seat ||
                it instanceof GameWrites.QueuedDocument document && document.seat() == seat);
        }
        stage.setSeat(seat, player, false);
        call((it) -> it.stage.beforeJoin.accept(seat));
        call(isSpectator(seat) ? (it) -> it.game.spectatorJoined(seat - setup.seatsMax(), player) :
            (it) -> it.game.join(seat, player));
        call((it) -> it.stage.afterJoin.accept(seat));
    }

    /** Removes a player or a spectator that has left. */
    public void leave(final int seat, final LeaveReason reason)
    {
        final Player player = stage.occupant(seat);
        call((it) -> it.stage.beforeLeave.accept(seat));
        stage.setSeat(seat, null, false);
        call(isSpectator(seat) ? (it) -> it.game.spectatorLeft(seat - setup.seatsMax(), player) :
            (it) -> it.game.leave(seat, player, reason));
    }

    /**
     * Asks the game to let a player go. If it does, the host continues with {@link #leave}.
     *
     * @return a copy of the state, or null if the player stays or loses its seat anyway.
     */
    public DirectBuffer handOver(final int seat, final Destination destination)
    {
        stage.answer = null;
        if (stage.canReceive(seat))
        {
            call((it) -> it.stage.answer = copyOfState(it.game.handOver(seat, destination)));
        }

        final DirectBuffer state = (DirectBuffer)stage.answer;
        if (state == null || !stage.canReceive(seat))
        {
            return null;
        }

        listener.onHandedOver(seat, state);
        return state;
    }

    private static DirectBuffer copyOfState(final DirectBuffer state)
    {
        if (state == null)
        {
            return null;
        }

        if (state.capacity() > Player.JOIN_BYTES_MAX)
        {
            throw new IllegalArgumentException(
                "handOver returns at most " + Player.JOIN_BYTES_MAX + " bytes, not " + state.capacity());
        }

        final byte[] copy = new byte[state.capacity()];
        state.getBytes(0, copy);
        return new UnsafeBuffer(copy);
    }

    /** Tells the game that there is no seat for a transfer that it has asked for. */
    public void transferRefused(final int seat, final Destination destination, final String code)
    {
        if (isPlaying() && stage.canReceive(seat))
        {
            call((it) -> it.game.transferRefused(seat, destination, code));
        }
    }

    /** Handles a lost connection. Does nothing for a spectator, or if the player is already disconnected. */
    public void disconnect(final int seat)
    {
        if (!isSpectator(seat) && stage.canReceive(seat) && !stage.isDisconnected(seat))
        {
            stage.setDisconnected(seat, true);
            call((it) -> it.game.disconnect(seat));
        }
    }

    /** Handles a reconnect. Does nothing if the player is connected. */
    public void reconnect(final int seat)
    {
        if (!isSpectator(seat) && stage.canReceive(seat) && stage.isDisconnected(seat))
        {
            stage.setDisconnected(seat, false);
            call((it) -> it.game.reconnect(seat));
        }
    }

    /** Notifies the game that its node shall stop. */
    public void nodeStopping()
    {
        if (isPlaying())
        {
            call((it) -> it.game.nodeStopping());
        }
    }

    /** Starts a tick, to which the following inputs and {@link #runTick} belong. */
    public void advance(final long tick)
    {
        stage.advance(tick);
    }

    /** Queues the outcome of a write for {@link #deliverOutcomes}. May be called while a method of the game runs. */
    public void queueOutcome(final WriteOutcome outcome)
    {
        if (isPlaying())
        {
            stage.writes.outcomes.add(new GameWrites.QueuedOutcome(outcome, 0));
        }
    }

    /** Queues a change of a seated player's balance from outside, behind the queued outcomes. */
    public void queueChange(final int seat, final BalanceChange change)
    {
        if (isPlaying())
        {
            stage.writes.outcomes.add(new GameWrites.QueuedChange(seat, change));
        }
    }

    /** Queues a change of a seated player's read-only document. It replaces a queued change of that document. */
    public void queueDocument(final int seat, final DocumentChange change)
    {
        if (isPlaying())
        {
            stage.writes.outcomes.removeIf((it) -> it instanceof GameWrites.QueuedDocument old && old.seat() == seat &&
                old.change().name().equals(change.name()) && old.change().collection().equals(change.collection()));
            stage.writes.outcomes.add(new GameWrites.QueuedDocument(seat, change));
        }
    }

    /** Returns {@link Stage#account} of a taken seat as it will be after the queued changes. */
    public Account accountWithQueued(final int seat)
    {
        return DocumentChanges.apply(stage.account(seat), stage.writes.outcomes.stream()
            .filter((it) -> it instanceof GameWrites.QueuedDocument queued && queued.seat() == seat)
            .map((it) -> ((GameWrites.QueuedDocument)it).change()).toList());
    }

    /** Applies changes of read-only documents to a taken seat without notifying the game: to restore a state. */
    public void restoreDocuments(final int seat, final List<DocumentChange> changes)
    {
        stage.setAccount(seat, DocumentChanges.apply(stage.account(seat), changes));
    }

    /** Returns the changes that the game has got since the player of a seat was loaded; none for a free seat. */
    public List<DocumentChange> changedDocuments(final int seat)
    {
        return stage.player(seat) == null ?
            List.of() : DocumentChanges.between(stage.player(seat).account(), stage.account(seat));
    }

    /** Passes each queued outcome to a visitor, with the user if that is a visitor's outcome: to copy a state. */
    public void visitOutcomes(final ObjLongConsumer<WriteOutcome> visitor)
    {
        visitOutcomes(visitor, (change, seat) -> {});
    }

    /** Passes the queued outcomes and the queued changes with their seats to two visitors, in their common order. */
    public void visitOutcomes(final ObjLongConsumer<WriteOutcome> visitor, final ObjIntConsumer<BalanceChange> changes)
    {
        visitOutcomes(visitor, changes, (change, seat) -> {});
    }

    /** Passes the queued outcomes, balances and documents to three visitors, in their common order. */
    public void visitOutcomes(
        final ObjLongConsumer<WriteOutcome> visitor,
        final ObjIntConsumer<BalanceChange> changes,
        final ObjIntConsumer<DocumentChange> documents)
    {
        if (stage.writes == null)
        {
            return;
        }
        for (final GameWrites.StoreNotice next : stage.writes.outcomes)
        {
            if (next instanceof GameWrites.QueuedOutcome queued)
            {
                visitor.accept(queued.outcome(), queued.userId());
            }
            else if (next instanceof GameWrites.QueuedChange queued)
            {
                changes.accept(queued.change(), queued.seat());
            }
            else if (next instanceof GameWrites.QueuedDocument queued)
            {
                documents.accept(queued.change(), queued.seat());
            }
        }
    }

    /** Queues an outcome that {@link #visitOutcomes} of another game has passed. */
    public void restoreOutcome(final WriteOutcome outcome, final long userId)
    {
        stage.writes.outcomes.add(new GameWrites.QueuedOutcome(outcome, userId));
    }

    /** Passes the queued outcomes and changes to the game. Those that are queued meanwhile wait for the next tick. */
    public void deliverOutcomes()
    {
        for (int count = stage.writes == null ? 0 : stage.writes.outcomes.size(); count > 0; count--)
        {
            final GameWrites.StoreNotice next = stage.writes.outcomes.remove();
            if (next instanceof GameWrites.QueuedOutcome queued)
            {
                callWritten(seatOf(queued), queued.outcome());
            }
            else if (next instanceof GameWrites.QueuedChange queued)
            {
                balanceChanged(queued.seat(), queued.change());
            }
            else if (next instanceof GameWrites.QueuedDocument queued)
            {
                deliver(queued.seat(), queued.change());
            }
        }
    }

    /** A document that the game cannot read ends its player's seat, as it declines a join, and not the game of all. */
    private void deliver(final int seat, final DocumentChange change)
    {
        if (change.document() != null && isPlaying() && stage.canReceive(seat))
        {
            final Account changed = new Account(0, Map.of(), List.of(change.document()));
            call((it) ->
            {
                if (SavedDocuments.firstUnreadable(setup.type().saved(), changed) != null)
                {
                    it.stage.evict(seat, unreadableText(change.document()));
                }
            });
        }
        documentChanged(seat, change);
    }

    /** Passes a change to the game, unless its player has left. For a replay; a host uses {@link #queueDocument}. */
    public void documentChanged(final int seat, final DocumentChange change)
    {
        if (isPlaying() && stage.canReceive(seat))
        {
            call((it) ->
            {
                it.restoreDocuments(seat, List.of(change));
                it.game.documentChanged(seat, change);
            });
        }
    }

    private int seatOf(final GameWrites.QueuedOutcome queued)
    {
        int seat = setup.seatsMax() - 1;
        while (seat != Game.NO_SEAT && !(stage.canReceive(seat) && queued.isFor(stage.player(seat))))
        {
            seat--;
        }
        return seat;
    }

    /** Passes a change to the game, unless its player has left. For a replay; a host uses {@link #queueChange}. */
    public void balanceChanged(final int seat, final BalanceChange change)
    {
        if (isPlaying() && stage.canReceive(seat))
        {
            call((it) -> it.game.balanceChanged(seat, change));
        }
    }

    /** Passes a recorded outcome to the game, and drops the queued ones, which the journal has too. For a replay. */
    public void replayOutcome(final int seat, final WriteOutcome outcome)
    {
        if (stage.writes != null)
        {
            stage.writes.outcomes.clear();
        }
        callWritten(seat, outcome);
    }

    private void callWritten(final int seat, final WriteOutcome outcome)
    {
        if (isPlaying())
        {
            call((it) -> it.game.written(seat, outcome));
        }
    }

    /** Returns the number of the game's last write; 0 before the first. */
    public long writeCount()
    {
        return stage.writes == null ? 0 : stage.writes.count;
    }

    /** Sets the number of the last write, and drops the queued outcomes: to restore a state. */
    public void restoreWrites(final long count)
    {
        if (stage.writes != null)
        {
            stage.writes.count = count;
            stage.writes.outcomes.clear();
        }
    }

    /** Copies the number of the last write and the queued outcomes from another game of the same type. */
    public void restoreWrites(final GameRunner from)
    {
        restoreWrites(from.writeCount());
        if (stage.writes != null)
        {
            stage.writes.outcomes.addAll(from.stage.writes.outcomes);
        }
    }

    /**
     * Passes an input to the game. Returns false if it was dropped: the game is ending, or the player loses its seat.
     */
    public boolean input(final int seat, final DirectBuffer payload, final int offset, final int length)
    {
        final boolean isApplied = isPlaying() && !isSpectator(seat) && stage.canReceive(seat);
        if (isApplied)
        {
            if (stage.check != null)
            {
                stage.check.beforeCall((it) -> it.passInput(seat, payload, offset, length));
            }
            final ClassLoader outer = enter();
            try
            {
                passInput(seat, payload, offset, length);
            }
            catch (final Throwable thrown)
            {
                fail(thrown);
            }
            finally
            {
                exit(outer);
            }
        }
        return isApplied;
    }

    private void passInput(final int seat, final DirectBuffer payload, final int offset, final int length)
    {
        stage.beforeInput();
        game.input(seat, payload, offset, length);
    }

    /** Calls the timers that are due, then advances the game by one step, unless it is ending. */
    public void runTick()
    {
        for (int timer = dueTimer(); timer != Timers.NONE; timer = dueTimer())
        {
            callTimer(timer);
        }
        if (isPlaying())
        {
            if (stage.check != null)
            {
                stage.check.beforeCall((it) -> it.game.tick(stage.tick()));
            }
            final ClassLoader outer = enter();
            try
            {
                game.tick(stage.tick());
            }
            catch (final Throwable thrown)
            {
                fail(thrown);
            }
            finally
            {
                exit(outer);
            }
        }
    }

    /** Returns the next timer that is due at this tick, or {@link Timers#NONE}. */
    public int dueTimer()
    {
        return isPlaying() ? stage.timers.nextDue(stage.tick()) : Timers.NONE;
    }

    /** Calls a timer that is due. For a replay; {@link #runTick} does it otherwise. */
    public void callTimer(final int timer)
    {
        stage.timers.reschedule(timer, stage.tick());
        if (stage.check != null)
        {
            stage.check.beforeCall((it) -> it.game.timer(timer));
        }
        final ClassLoader outer = enter();
        try
        {
            game.timer(timer);
        }
        catch (final Throwable thrown)
        {
            fail(thrown);
        }
        finally
        {
            exit(outer);
        }
    }

    /** Terminates the game, unless it is over. */
    public void terminate()
    {
        if (!isOver)
        {
            call((it) -> it.game.terminate());
            isOver = true;
        }
    }

    /** Ends a running game as if it had thrown. To be called when no method of the game runs. */
    public void abort(final Throwable cause)
    {
        if (isRunning())
        {
            fail(cause);
        }
    }

    /** Applies the effects of the previous calls. To be called when no method of the game runs. */
    public void applyEffects()
    {
        vacateSeats();
        if (isEnding() && !listener.awaitsTransfers())
        {
            terminate();
            vacateSeats();
        }
        if (stage.check != null)
        {
            stage.check.afterStep();
        }
    }

    /** Frees the seats that the game released and those of players that the host removes. */
    public void vacateSeats()
    {
        // Terminates: each iteration frees a seat, and no player can take one meanwhile.
        for (int seat = stage.nextToVacate(); seat >= 0; seat = stage.nextToVacate())
        {
            final boolean isRemoved = stage.isEvicted(seat);
            listener.onSeatVacated(seat);
            if (isRemoved || leavesAfterRelease())
            {
                leave(seat, isRemoved ? LeaveReason.USER_GONE : LeaveReason.RELEASED);
            }
            else
            {
                final int released = seat;
                call((it) -> it.stage.beforeLeave.accept(released));
                stage.setSeat(seat, null, false);
            }
        }
    }

    /** True if the game gets {@code leave} for the players that it releases too. */
    public boolean leavesAfterRelease()
    {
        return !OldInstanceRule.SILENT_RELEASES.holdsFor(stage) && !OldJarRule.SILENT_RELEASES.holdsIn(loader);
    }

    /**
     * Removes a player that the host cannot serve any longer, in the next {@link #applyEffects}. The game is notified.
     */
    public void evict(final int seat)
    {
        stage.evict(seat);
    }

    /** True if the seat has a player who is not about to lose it: outputs to it are worth buffering. */
    public boolean canReceive(final int seat)
    {
        return stage.canReceive(seat);
    }

    /** True if a place is that of a spectator. */
    public boolean isSpectator(final int place)
    {
        return place >= setup.seatsMax();
    }

    /** Returns the number of places. */
    public int placesMax()
    {
        return stage.placesMax();
    }

    /** Returns the player or the spectator in a place, or null. */
    public Player occupant(final int place)
    {
        return stage.occupant(place);
    }

    /** Returns the game's reason for the release of a place, or an empty text. Valid until the place is vacated. */
    public String releaseText(final int place)
    {
        return stage.releaseText(place);
    }

    /** True if the game has reported its result. */
    public boolean hasResult()
    {
        return stage.hasResult;
    }

    /** Returns the value of {@link Stage#nowMs} in a tick. */
    public long timeOf(final long tick)
    {
        return stage.timeOf(tick);
    }

    /** Sets the game's clock by the time of tick 0. */
    public void setClock(final long tickZeroMs)
    {
        stage.tickZeroMs = tickZeroMs;
    }

    /** Sets if the game has reported its result, so that a later one is ignored: to restore a state. */
    public void restoreResult(final boolean hasResult)
    {
        stage.hasResult = hasResult;
    }

    /**
     * Writes a snapshot of the game. A game that throws here continues to run: see {@link #snapshotFailure}.
     *
     * @return the number of bytes written, or {@link Game#NO_SNAPSHOT}.
     */
    public int snapshot(final MutableDirectBuffer buffer, final int offset)
    {
        snapshotFailure = null;
        final ClassLoader outer = enter();
        try
        {
            return game.snapshot(buffer, offset);
        }
        catch (final Throwable thrown)
        {
            snapshotFailure = GameErrors.rethrowIfFatal(thrown);
            return Game.NO_SNAPSHOT;
        }
        finally
        {
            exit(outer);
        }
    }

    /** Sets the player of a seat, or null, without notifying the game: to restore a state. */
    public void restoreSeat(final int seat, final Player player, final boolean isDisconnected)
    {
        stage.setSeat(seat, player, isDisconnected);
    }

    /** Restores the game from a snapshot. Seats, tick, timers and the other parts of the host are restored before. */
    public void restore(final DirectBuffer snapshot, final int offset, final int length)
    {
        call((it) -> it.game.restore(snapshot, offset, length));
    }

    /** True until the game was terminated or has thrown. */
    public boolean isRunning()
    {
        return failure == null && !isOver;
    }

    /** True from {@link Stage#end} until the game is terminated, which waits for its transfers. */
    public boolean isEnding()
    {
        return stage.isEnding() && !isOver;
    }

    /** True if the game was terminated. */
    public boolean isOver()
    {
        return isOver;
    }

    /** Returns what the game threw, or null. */
    public Throwable failure()
    {
        return failure;
    }

    /** Returns what the last {@link #snapshot} threw, or null. */
    public Throwable snapshotFailure()
    {
        return snapshotFailure;
    }

    public Game game()
    {
        return game;
    }

    public GameSetup setup()
    {
        return setup;
    }

    /** Returns the stage of the game, from which hosts read the state that they keep for it. */
    public Stage stage()
    {
        return stage;
    }

    public GameRoom room()
    {
        return stage.room;
    }

    public Timers timers()
    {
        return stage.timers;
    }

    /** True if the game still receives inputs, timers and ticks. */
    private boolean isPlaying()
    {
        return isRunning() && !stage.isEnding();
    }

    /** @param method gets this runner, and before it that of a restored copy. */
    void call(final Consumer<GameRunner> method)
    {
        if (isRunning())
        {
            if (stage.check != null)
            {
                stage.check.beforeCall(method);
            }
            final ClassLoader outer = enter();
            try
            {
                method.accept(this);
            }
            catch (final Throwable thrown)
            {
                fail(thrown);
            }
            finally
            {
                exit(outer);
            }
        }
    }

    /** Prepares the thread for a method of the game, and returns the loader for {@link #exit}. */
    private ClassLoader enter()
    {
        values.begin();
        outerLog = GameLogs.swap(listener == null ? GameLog.MUTED : listener.log());
        return ContextLoaders.swap(loader);
    }

    private void exit(final ClassLoader outer)
    {
        ContextLoaders.swap(outer);
        GameLogs.swap(outerLog);
        values.end();
        if (stage.check != null)
        {
            stage.check.afterCall();
        }
    }

    private void fail(final Throwable thrown)
    {
        failure = GameErrors.rethrowIfFatal(thrown);
        listener.onFailed(failure);
    }
}

package io.muster.game.runner;

import io.muster.game.Game;
import io.muster.game.LeaveReason;
import io.muster.game.Player;
import io.muster.game.Stage;
import io.muster.game.WriteOutcome;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Calls the methods of one game in the correct order.
 * <pre>
 *   init (joinAttempt join | leave | disconnect | reconnect | advance deliverOutcomes input* runTick)* terminate
 * </pre>
 * The host calls {@link #applyEffects} after each of them, when no method of the game runs. It frees the seats that the
 * game released, and terminates a game that has ended. A replay makes the calls of the journal instead, and uses
 * {@link #vacateSeats} only.
 * <p>
 * A game that has thrown is not called any more; {@link #failure} returns the cause. Errors of the JVM are rethrown,
 * except a {@link StackOverflowError}.
 */
public final class GameRunner
{
    private final GameSetup setup;
    private final Game game;
    private final GameListener listener;
    private final GameStage stage;
    private boolean isOver;
    private Throwable failure;
    private Throwable snapshotFailure;

    /** @param game of the setup's type, possibly wrapped by a host that records each call. */
    public GameRunner(final GameSetup setup, final Game game, final GameListener listener)
    {
        this.setup = setup;
        this.game = game;
        this.listener = listener;
        stage = new GameStage(setup, listener);
    }

    /** Starts the game. Returns false if it threw. */
    public boolean init()
    {
        call(() -> game.init(stage));
        return failure == null;
    }

    /** Returns the game's decision if a player may take a free seat. */
    public boolean joinAttempt(final int seat, final Player player)
    {
        try
        {
            return isRunning() && game.joinAttempt(seat, player);
        }
        catch (final Throwable thrown)
        {
            fail(thrown);
            return false;
        }
    }

    /** Seats a player that the game has accepted. */
    public void join(final int seat, final Player player)
    {
        stage.setSeat(seat, player, false);
        call(() -> game.join(seat, player));
    }

    /** Removes a player that has left. */
    public void leave(final int seat, final LeaveReason reason)
    {
        final Player player = stage.player(seat);
        stage.setSeat(seat, null, false);
        call(() -> game.leave(seat, player, reason));
    }

    /** Handles a lost connection. Does nothing if the player is already disconnected. */
    public void disconnect(final int seat)
    {
        if (stage.canReceive(seat) && !stage.isDisconnected(seat))
        {
            stage.setDisconnected(seat, true);
            call(() -> game.disconnect(seat));
        }
    }

    /** Handles a reconnect. Does nothing if the player is connected. */
    public void reconnect(final int seat)
    {
        if (stage.canReceive(seat) && stage.isDisconnected(seat))
        {
            stage.setDisconnected(seat, false);
            call(() -> game.reconnect(seat));
        }
    }

    /** Notifies the game that its node shall stop. */
    public void nodeStopping()
    {
        if (isPlaying())
        {
            call(game::nodeStopping);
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

    /** Passes the queued outcomes to the game. Those that are queued meanwhile wait for the next tick. */
    public void deliverOutcomes()
    {
        for (int count = stage.writes == null ? 0 : stage.writes.outcomes.size(); count > 0; count--)
        {
            final GameWrites.QueuedOutcome next = stage.writes.outcomes.remove();
            int seat = setup.seatsMax() - 1;
            while (seat != Game.NO_SEAT && !(stage.canReceive(seat) && next.isFor(stage.player(seat))))
            {
                seat--;
            }
            callWritten(seat, next.outcome());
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
            call(() -> game.written(seat, outcome));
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
        final boolean isApplied = isPlaying() && stage.canReceive(seat);
        if (isApplied)
        {
            try
            {
                game.input(seat, payload, offset, length);
            }
            catch (final Throwable thrown)
            {
                fail(thrown);
            }
        }
        return isApplied;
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
            try
            {
                game.tick(stage.tick());
            }
            catch (final Throwable thrown)
            {
                fail(thrown);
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
        try
        {
            game.timer(timer);
        }
        catch (final Throwable thrown)
        {
            fail(thrown);
        }
    }

    /** Terminates the game, unless it is over. */
    public void terminate()
    {
        if (!isOver)
        {
            call(game::terminate);
            isOver = true;
        }
    }

    /** Applies the effects of the previous calls. To be called when no method of the game runs. */
    public void applyEffects()
    {
        vacateSeats();
        if (stage.isEnding() && !isOver)
        {
            terminate();
            vacateSeats();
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
            if (isRemoved)
            {
                leave(seat, LeaveReason.USER_GONE);
            }
            else
            {
                stage.setSeat(seat, null, false);
            }
        }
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

    /**
     * Writes a snapshot of the game. A game that throws here continues to run: see {@link #snapshotFailure}.
     *
     * @return the number of bytes written, or {@link Game#NO_SNAPSHOT}.
     */
    public int snapshot(final MutableDirectBuffer buffer, final int offset)
    {
        snapshotFailure = null;
        try
        {
            return game.snapshot(buffer, offset);
        }
        catch (final Throwable thrown)
        {
            snapshotFailure = GameErrors.rethrowIfFatal(thrown);
            return Game.NO_SNAPSHOT;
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
        call(() -> game.restore(snapshot, offset, length));
    }

    /** True until the game was terminated or has thrown. */
    public boolean isRunning()
    {
        return failure == null && !isOver;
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

    public Timers timers()
    {
        return stage.timers;
    }

    /** True if the game still receives inputs, timers and ticks. */
    private boolean isPlaying()
    {
        return isRunning() && !stage.isEnding();
    }

    private void call(final Runnable method)
    {
        if (isRunning())
        {
            try
            {
                method.run();
            }
            catch (final Throwable thrown)
            {
                fail(thrown);
            }
        }
    }

    private void fail(final Throwable thrown)
    {
        failure = GameErrors.rethrowIfFatal(thrown);
        listener.onFailed(failure);
    }
}

package io.muster.game.journal;

import io.muster.codecs.RefusalCode;
import io.muster.game.BalanceChange;
import io.muster.game.Destination;
import io.muster.game.DocumentChange;
import io.muster.game.Game;
import io.muster.game.GameEvent;
import io.muster.game.LeaveReason;
import io.muster.game.Player;
import io.muster.game.Stage;
import io.muster.game.WriteOutcome;
import io.muster.game.runner.GameRunner;
import io.muster.game.runner.GameWrite;
import io.muster.game.runner.PreparedGame;
import io.muster.game.runner.WrappingGame;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import java.util.List;

/**
 * A game that records each call in the journal before it makes the call. The host adds the game's actions, and has the
 * state recorded between two calls.
 */
public final class JournaledGame implements WrappingGame
{
    private final JournalCursor cursor;
    private Game game;
    private Journal journal;
    private int ticksPerState;
    private Stage stage;
    private long stateTick;
    private boolean hasStates = true;

    JournaledGame(final Journal journal, final JournalCursor cursor, final PreparedGame prepared)
    {
        this.journal = journal;
        this.cursor = cursor;
        game = prepared.game();
        ticksPerState = journal.ticksPerState(prepared.setup().type().ticksPerSecond());
    }

    /** Records from now on a game that has run as a standby. Its journal begins with its accounts and its state. */
    public void takeOver(final Journal newJournal, final GameRunner runner)
    {
        journal = newJournal;
        ticksPerState = journal.ticksPerState(runner.setup().type().ticksPerSecond());
        cursor.continueWith(runner);
        for (int seat = 0; seat < cursor.seatsMax; seat++)
        {
            if (stage.player(seat) != null)
            {
                journal.accounts.load(cursorFor(seat), seat, stage.player(seat).account(),
                    runner.changedDocuments(seat));
            }
        }
        recordSnapshot(runner);
    }

    /** Starts a tick. The following calls belong to it, inputs first. */
    public void advance(final long tick)
    {
        journal.tick(cursor, tick);
    }

    /** Records an event that the game sent to a seat, or to all seats (-1). */
    public void recordEvent(final int seat, final DirectBuffer payload, final int offset, final int length)
    {
        journal.outputs.eventSent(cursor, seat, payload, offset, length);
    }

    /** Records a state that the game sent to a seat, or to all seats (-1). */
    public void recordState(
        final int seat, final int key, final DirectBuffer payload, final int offset, final int length)
    {
        journal.outputs.stateSent(cursor.forKey(key), seat, payload, offset, length);
    }

    /** Records a write of the game, with the cause for which the runner refused it, or NONE. */
    public void recordWrite(final GameWrite write, final WriteOutcome.Cause cause)
    {
        journal.outputs.wrote(cursor, write, cause);
    }

    /** Records a score. @param board a keyword. */
    public void recordScore(final long board, final long accountId, final long value, final int subValue)
    {
        journal.outputs.scored(cursor, board, accountId, value, subValue);
    }

    /** Records that the game released a seat, or the place of a spectator. */
    public void recordRelease(final int place, final String text)
    {
        journal.outputs.released(cursor, place, text);
    }

    /** Records that the game has asked for a transfer. */
    public void recordTransfer(final int seat, final Destination destination)
    {
        journal.outputs.transferred(cursor, seat, destination, OutputVerifier.EMPTY);
    }

    /** Records that the game has asked for the transfer of a group. */
    public void recordGroup(final String request)
    {
        journal.outputs.groupSent(cursor, request);
    }

    /** Records that the game has accepted a member of a group, since no join follows that tells so. */
    public void recordMemberAccepted()
    {
        journal.outputs.memberAccepted(cursor);
    }

    /** Records the state with which the game has let a player go. */
    public void recordHandOver(final int seat, final DirectBuffer state)
    {
        journal.outputs.transferred(cursor, seat, OutputVerifier.NOWHERE, state);
    }

    /** Records the game's reason for declining a player or a spectator. */
    public void recordDecline(final String text)
    {
        journal.outputs.declined(cursor, text);
    }

    /** Records a result by seat. */
    public void recordResult(final int[] ranks)
    {
        recordResult(new long[0], ranks);
    }

    /** Records a result by player. */
    public void recordResult(final long[] userIds, final int[] ranks)
    {
        journal.outputs.ranked(cursor, userIds, ranks);
    }

    /** Records an event of the game for the event stream. */
    public void recordStreamEvent(final GameEvent event)
    {
        journal.outputs.recorded(cursor, event);
    }

    /** Records that the host has corrected the game's clock. */
    public void recordClock(final long tickZeroMs)
    {
        journal.calls.clockSet(cursor.forUser(0), tickZeroMs);
    }

    /** Records that the game has ended. */
    public void recordEnd()
    {
        journal.outputs.ended(cursor);
    }

    /** Records an exception of the game. */
    public void recordFailure(final Throwable thrown)
    {
        journal.outputs.threw(cursor, thrown);
    }

    /** Forgets a game that has failed, so that its memory is free. */
    public void release()
    {
        game = null;
    }

    /**
     * Records the state of the game at a fixed interval, and when it is over. To be called when no method of the game
     * runs. The game continues if this fails, because only replays need states.
     *
     * @return false when the snapshot threw or is too long. This is reported once; later calls do not retry.
     */
    public boolean recordSnapshot(final GameRunner runner)
    {
        if (!hasStates || !journal.isOn() || runner.failure() != null ||
            cursor.tick < stateTick && !runner.isOver())
        {
            return true;
        }
        stateTick = cursor.tick + ticksPerState;
        final int length = journal.takeState(runner);
        if (length >= 0)
        {
            journal.accounts.repeat(cursor, stage);
        }
        hasStates = length >= 0 && journal.state(cursor.forUser(0), runner, length);
        return hasStates || length == NO_SNAPSHOT && runner.snapshotFailure() == null;
    }

    @Override
    public Game wrapped()
    {
        return game;
    }

    @Override
    public void init(final Stage newStage)
    {
        stage = newStage;
        journal.calls.init(cursor, stage);
        game.init(stage);
    }

    @Override
    public boolean joinAttempt(final int seat, final Player player)
    {
        journal.accounts.load(cursor.forUser(player.userId()), seat, player.account(), List.of());
        journal.calls.joinAttempt(cursor, seat, player);
        return game.joinAttempt(seat, player);
    }

    @Override
    public void join(final int seat, final Player player)
    {
        journal.calls.join(cursor.forUser(player.userId()), seat, player);
        game.join(seat, player);
    }

    @Override
    public void leave(final int seat, final Player player, final LeaveReason reason)
    {
        journal.calls.leave(cursor.forUser(player.userId()), seat, reason);
        game.leave(seat, player, reason);
    }

    @Override
    public DirectBuffer handOver(final int seat, final Destination destination)
    {
        journal.calls.handOver(cursorFor(seat), seat, destination, RefusalCode.NONE);
        return game.handOver(seat, destination);
    }

    @Override
    public void transferRefused(final int seat, final Destination destination, final String code)
    {
        journal.calls.handOver(cursorFor(seat), seat, destination, RefusalCode.valueOf(code));
        game.transferRefused(seat, destination, code);
    }

    @Override
    public boolean spectateAttempt(final int spectator, final Player player)
    {
        journal.calls.joinAttempt(cursor.forUser(player.userId()), cursor.seatsMax + spectator, player);
        return game.spectateAttempt(spectator, player);
    }

    @Override
    public void spectatorJoined(final int spectator, final Player player)
    {
        journal.calls.join(cursor.forUser(player.userId()), cursor.seatsMax + spectator, player);
        game.spectatorJoined(spectator, player);
    }

    @Override
    public void spectatorLeft(final int spectator, final Player player)
    {
        journal.calls.leave(cursor.forUser(player.userId()), cursor.seatsMax + spectator, LeaveReason.LEFT);
        game.spectatorLeft(spectator, player);
    }

    @Override
    public void disconnect(final int seat)
    {
        journal.calls.disconnect(cursorFor(seat), seat);
        game.disconnect(seat);
    }

    @Override
    public void reconnect(final int seat)
    {
        journal.calls.reconnect(cursorFor(seat), seat);
        game.reconnect(seat);
    }

    @Override
    public void input(final int seat, final DirectBuffer payload, final int offset, final int length)
    {
        journal.calls.input(cursorFor(seat), seat, payload, offset, length);
        game.input(seat, payload, offset, length);
    }

    @Override
    public void written(final int seat, final WriteOutcome outcome)
    {
        journal.calls.written(seat == NO_SEAT ? cursor.forUser(0) : cursorFor(seat), seat, outcome);
        game.written(seat, outcome);
    }

    @Override
    public void balanceChanged(final int seat, final BalanceChange change)
    {
        journal.calls.balanceChanged(cursorFor(seat), seat, change);
        game.balanceChanged(seat, change);
    }

    @Override
    public void documentChanged(final int seat, final DocumentChange change)
    {
        journal.accounts.documentChanged(cursorFor(seat), seat, change);
        game.documentChanged(seat, change);
    }

    @Override
    public void timer(final int timer)
    {
        journal.calls.timer(cursor.forUser(0), timer);
        game.timer(timer);
    }

    @Override
    public void tick(final long tick)
    {
        journal.calls.tick(cursor.forUser(0));
        game.tick(tick);
    }

    @Override
    public void nodeStopping()
    {
        journal.calls.nodeStopping(cursor.forUser(0));
        game.nodeStopping();
    }

    @Override
    public void terminate()
    {
        journal.calls.terminate(cursor.forUser(0));
        game.terminate();
    }

    @Override
    public int snapshot(final MutableDirectBuffer buffer, final int offset)
    {
        return game.snapshot(buffer, offset);
    }

    @Override
    public void restore(final DirectBuffer buffer, final int offset, final int length)
    {
        game.restore(buffer, offset, length);
    }

    /** Sets the user of the next step to the player of a seat. */
    private JournalCursor cursorFor(final int seat)
    {
        return cursor.forUser(stage.player(seat).userId());
    }
}

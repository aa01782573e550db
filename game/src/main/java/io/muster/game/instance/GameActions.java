package io.muster.game.instance;

import io.muster.codecs.Keyword;
import io.muster.game.Destination;
import io.muster.game.GameEvent;
import io.muster.game.LeaveReason;
import io.muster.game.TransferTarget;
import io.muster.game.WriteOutcome;
import io.muster.game.journal.JournaledGame;
import io.muster.game.journal.MessageConverter;
import io.muster.game.log.LogWriter;
import io.muster.game.output.KeptBroadcasts;
import io.muster.game.runner.GameListener;
import io.muster.game.runner.GameLog;
import io.muster.game.runner.GameRunner;
import io.muster.game.runner.GameSetup;
import io.muster.game.runner.GameWrite;
import io.muster.game.runner.GroupCalls;
import io.muster.game.store.InstanceAccounts;
import io.muster.game.version.Creators;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;

/** Carries out what one game does: records each action in the journal, and passes it to seats, store or master. */
final class GameActions implements GameListener
{
    final GameRunner runner;
    private final long id;
    private final String gameType;
    private final JournaledGame game;
    private final Seats seats;
    private final SeatClosing closing;
    /** Null if the game does not use the store. */
    private final InstanceAccounts accounts;
    private final Departures departures;
    private final Arrivals arrivals;
    private final InstanceHost host;
    private final UnsafeBuffer stateView = new UnsafeBuffer(0, 0);
    private final GameLog log = this::addLogLine;
    private long nowNs;
    /** The members of a group while the game is told that they leave. */
    private List<Seat> departing = List.of();

    /** Null unless another node runs the same game. */
    OutputHash hash;

    GameActions(
        final long id,
        final GameSetup setup,
        final JournaledGame game,
        final Seats seats,
        final SeatClosing closing,
        final InstanceAccounts accounts,
        final Departures departures,
        final Arrivals arrivals,
        final InstanceHost host)
    {
        this.id = id;
        gameType = setup.type().name();
        this.game = game;
        this.seats = seats;
        this.closing = closing;
        this.accounts = accounts;
        this.departures = departures;
        this.arrivals = arrivals;
        this.host = host;
        runner = new GameRunner(setup, game, this);
    }

    /** Closes the seats that the game has released, and terminates a game that has ended. */
    void apply(final long newNowNs)
    {
        nowNs = newNowNs;
        runner.applyEffects();
    }

    /** Closes the seats that the game has released, between two calls of one step. */
    void vacateReleased(final long newNowNs)
    {
        nowNs = newNowNs;
        runner.vacateSeats();
    }

    /** Tells the game that a player has left. */
    void leave(final Seat seat, final LeaveReason reason)
    {
        endSeat(seat);
        runner.leave(seat.number, reason);
    }

    /** Asks the game to let a player go, and closes the seat if it does. Returns false if the player stays. */
    boolean handOver(final Seat seat, final long transferId, final Destination destination, final long timeNs)
    {
        final DirectBuffer state = runner.handOver(seat.number, destination);
        if (state != null)
        {
            leave(seat, LeaveReason.LEFT);
            closing.closeTransferred(seat, transferId, state, timeNs);
        }

        return state != null;
    }

    /** Closes the seats of a group that the game has handed over. A member goes even if the game releases it now. */
    void depart(final List<Seat> members, final long transferId, final List<DirectBuffer> states, final long timeNs)
    {
        departing = members;
        for (int i = 0; i < members.size(); i++)
        {
            endSeat(members.get(i));
            GroupCalls.leave(runner, members.get(i).number);
            closing.closeTransferred(members.get(i), transferId, states.get(i), timeNs);
            members.get(i).end.holdsUpGroup = true;
        }
        departing = List.of();
    }

    /** Tells the game if a player is connected, unless the game knows. */
    void setConnected(final Seat seat, final boolean isConnected)
    {
        if (isConnected)
        {
            runner.reconnect(seat.number);
        }
        else
        {
            runner.disconnect(seat.number);
        }
    }

    /** A copy that sends nothing to the players repeats steps whose lines the primary has printed. */
    @Override
    public GameLog log()
    {
        return host.players().isMuted() ? GameLog.MUTED : log;
    }

    private void addLogLine(final boolean isWarning, final String line)
    {
        LogWriter.addOfInstance(gameType, id, runner.stage().tick(), isWarning, line);
    }

    @Override
    public void onEventSent(final int seat, final DirectBuffer payload, final int offset, final int length)
    {
        final int kept = seat == ALL_SEATS ? seats.kept.add(payload, offset, length) : KeptBroadcasts.NONE;
        for (int i = Seats.first(seat); i <= seats.last(seat); i++)
        {
            if (runner.canReceive(i))
            {
                seats.bufferOutput(seats.at(i), runner.stage(), payload, offset, length, kept);
                evictIfOverrun(seats.at(i));
            }
        }
        seats.kept.release(kept);
        game.recordEvent(seat, payload, offset, length);
        if (hash != null)
        {
            hash.add(seat).add(payload, offset, length);
        }
    }

    @Override
    public void onStateSent(
        final int seat, final int key, final DirectBuffer payload, final int offset, final int length)
    {
        final boolean isToAll = seat == ALL_SEATS;
        stateView.wrap(payload, offset, length);
        if (isToAll)
        {
            seats.storeBroadcast(runner.stage().tick(), key, stateView);
        }
        for (int i = Seats.first(seat); i <= seats.last(seat); i++)
        {
            if (runner.canReceive(i))
            {
                seats.bufferState(seats.at(i), runner.stage().tick(), key, stateView, isToAll);
                evictIfOverrun(seats.at(i));
            }
        }
        game.recordState(seat, key, payload, offset, length);
        if (hash != null)
        {
            hash.add(seat).add(key).add(payload, offset, length);
        }
    }

    @Override
    public void onWrite(final GameWrite write)
    {
        game.recordWrite(write, WriteOutcome.Cause.NONE);
        if (hash != null)
        {
            hash.add(write);
        }
        if (!arrivals.holds(() -> store(write), () -> refuse(write)))
        {
            store(write);
        }
    }

    private void store(final GameWrite write)
    {
        if (accounts == null || !accounts.write(write))
        {
            refuse(write);
        }
    }

    private void refuse(final GameWrite write)
    {
        runner.queueOutcome(WriteOutcome.refused(write.number(), write.accountId(), WriteOutcome.Cause.OWNER_FOREIGN));
    }

    @Override
    public void onWriteRefused(final GameWrite write, final WriteOutcome.Cause cause)
    {
        game.recordWrite(write, cause);
    }

    @Override
    public void onScore(final String board, final long accountId, final long value, final int subValue)
    {
        final long keyword = Keyword.of(board);
        game.recordScore(keyword, accountId, value, subValue);
        if (hash != null)
        {
            hash.add(keyword).add(accountId).add(value).add(subValue);
        }
        if (arrivals.isBusy())
        {
            arrivals.afterSeats(
                () -> host.master().reportScore(id, runner.stage().tick(), keyword, accountId, value, subValue));
        }
        else
        {
            host.master().reportScore(id, runner.stage().tick(), keyword, accountId, value, subValue);
        }
    }

    @Override
    public void onSeatReleased(final int seat)
    {
        onSeatReleased(seat, "");
    }

    @Override
    public void onSeatReleased(final int seat, final String text)
    {
        game.recordRelease(seat, text);
        if (seat < seats.places())
        {
            seats.at(seat).isReleased = true;
        }
    }

    @Override
    public void onTransferAsked(final int seat, final Destination destination)
    {
        game.recordTransfer(seat, destination);
        final long area = MessageConverter.keywordOf(destination.area());
        if (hash != null)
        {
            hash.add(seat).add(area).add(destination.instanceId());
        }

        arrivals.afterSeats(() -> departures.ask(seats.at(seat), destination));
    }

    @Override
    public void onGroupAsked(final int[] members, final boolean isParty, final TransferTarget target)
    {
        final String request = MessageConverter.describeGroup(members, isParty, target);
        game.recordGroup(request);
        if (hash != null)
        {
            hash.add(request.hashCode());
        }

        arrivals.afterSeats(() -> departures.ask(members, isParty, target));
    }

    @Override
    public void onMemberAccepted()
    {
        game.recordMemberAccepted();
    }

    @Override
    public boolean awaitsTransfers()
    {
        return departures.requests.areAwaited(runner.stage(), runner.setup().type());
    }

    @Override
    public void onHandedOver(final int seat, final DirectBuffer state)
    {
        game.recordHandOver(seat, state);
        if (hash != null)
        {
            hash.add(seat).add(state, 0, state.capacity());
        }
    }

    @Override
    public void onDeclined(final String text)
    {
        game.recordDecline(text);
    }

    @Override
    public void onRecorded(final GameEvent event)
    {
        game.recordStreamEvent(event);
        host.events().record(id, gameType, runner.stage().tick(), event);
    }

    @Override
    public void onEnded()
    {
        game.recordEnd();
        departures.requests.onGameEnded(runner.stage().tick());
    }

    @Override
    public void onResult(final int[] ranks)
    {
        game.recordResult(ranks);
        final int[] copy = ranks.clone();
        arrivals.afterSeats(() -> host.master()
            .reportResult(id, Creators.invitesRooms(runner.setup().type()), copy, seats.released(runner.stage())));
    }

    @Override
    public void onResult(final long[] userIds, final int[] ranks)
    {
        game.recordResult(userIds, ranks);
        arrivals.afterSeats(() -> host.master().reportResult(id, Creators.invitesRooms(runner.setup().type()), userIds,
            ranks, seats.lastUserIds(), seats.released(runner.stage())));
    }

    @Override
    public void onFailed(final Throwable thrown)
    {
        game.recordFailure(thrown);
    }

    @Override
    public void onSeatVacated(final int seatNumber)
    {
        final Seat seat = seats.at(seatNumber);
        endSeat(seat);
        if (!departing.contains(seat))
        {
            closing.closeReleased(seat, runner.releaseText(seatNumber), nowNs);
        }
    }

    private void evictIfOverrun(final Seat seat)
    {
        if (seat.isOverrun)
        {
            runner.evict(seat.number);
        }
    }

    private void endSeat(final Seat seat)
    {
        departures.requests.onSeatEnded(seat.number);
        if (accounts != null && !seat.isSpectator)
        {
            accounts.onSeatEnded(seat.number);
        }
    }
}

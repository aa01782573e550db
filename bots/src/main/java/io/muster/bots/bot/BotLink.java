package io.muster.bots.bot;

import io.muster.bots.match.TicketCounts;
import io.muster.client.Output;
import io.muster.client.Player;
import io.muster.client.Refusal;
import io.muster.client.call.CallRefusedException;
import io.muster.client.party.Party;
import io.muster.client.party.PartyEvent;
import io.muster.client.party.PartyListener;
import io.muster.codecs.PartyChange;
import io.muster.codecs.RefusalCode;
import io.muster.game.bot.BotRefusal;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Connects one run of a script with its player. The public methods belong to the polling thread, and publish what the
 * player has received. The script reads the volatile fields, and blocks in {@link #call} and {@link #request}.
 */
public final class BotLink implements PartyListener
{
    /** Receives what a script adds to the report, on the polling thread. */
    public interface Observer
    {
        void onRequestSent();

        void onReply();

        /** An input only acknowledges a state, and no reply to it is expected. */
        void onAck(long inputSeq);

        void onInputDropped();

        void onResult(long instanceId, String result);

        TicketCounts tickets();
    }

    final BotRun run;
    final int index;
    final Player player;
    final Observer observer;
    final ScriptThread thread;
    final BotTicket ticket;
    /** By game, the latest seat that the script has not got yet. A slow script may come after its end. */
    final Map<String, MirroredSeat> unseenSeats = new ConcurrentHashMap<>();
    volatile long userId;
    volatile long accountId;
    /** Null without a seat. */
    volatile MirroredSeat seat;
    /** Null without a party. */
    volatile Party party;
    /** The neighbours with which the script forms a party, this bot included. */
    volatile List<Integer> group;
    /** The reason for which an awaited seat will not come, until the script has taken it; or null. */
    volatile BotRefusal seatRefusal;
    /** True once the profile has let the player log in. */
    volatile boolean isStarted;
    volatile boolean isStopping;
    /** True from the end of a seat by a transfer until the next seat. */
    volatile boolean isTravelling;
    /** True from any other end of a seat until the next seat. */
    volatile boolean isStranded;
    private CompletableFuture<MirroredSeat> reply;
    private long requestSeq;
    private long seats;

    /** @param timeoutNs the limit of each wait of the script. */
    public BotLink(
        final BotRun run, final int index, final Player player, final Observer observer, final long timeoutNs)
    {
        this.run = run;
        this.index = index;
        this.player = player;
        this.observer = observer;
        thread = new ScriptThread(timeoutNs);
        ticket = new BotTicket(this);
        group = List.of(index);
        player.party().listen(this);
        if (index == run.links.size())
        {
            run.links.add(this);
        }
        run.links.set(index, this);
    }

    public void onLoginStarted()
    {
        isStarted = true;
    }

    /** Starts the script at the first login. */
    public void onWelcome(final String name, final long seed)
    {
        userId = player.userId();
        accountId = player.account().id();
        if (!thread.isStarted())
        {
            thread.start(name, () ->
            {
                run.scripts.call().run(new ScriptedBot(this, seed));
                return null;
            });
        }
    }

    /** Runs the actions of the script. */
    public void poll(final long nowNs)
    {
        thread.runActions();
        if (seat != null)
        {
            seat.poll(nowNs);
        }
    }

    /** Tells the script that the time of the run is over. */
    public void stop()
    {
        isStopping = true;
        thread.wake();
    }

    /** Ends the script at its next use of the bot. */
    public void end()
    {
        thread.end();
    }

    public boolean hasReturned()
    {
        return thread.hasReturned();
    }

    /** Returns a sentence about the exception that has ended the script, or null. */
    public String failure()
    {
        return thread.failure();
    }

    /** Returns the line at which the script is now. */
    public String place()
    {
        return thread.place();
    }

    /** @return false if the bot still had a seat. */
    public boolean onSeatGranted(final long seq)
    {
        final boolean wasFree = seat == null;
        onSeatClosed(0, true);
        ticket.onSeatGranted();
        final MirroredSeat granted = new MirroredSeat(this, ++seats);
        unseenSeats.put(granted.game(), granted);
        seat = granted;
        isTravelling = false;
        onApplied(seq);
        group.forEach((mate) -> run.links.get(mate).thread.wake());
        return wasFree;
    }

    public void onSeatClosed(final long seq, final boolean isTransfer)
    {
        final MirroredSeat closed = seat;
        isTravelling = isTransfer;
        isStranded = !isTransfer;
        seat = null;
        if (closed != null)
        {
            closed.onClosed();
        }
        if (!isTransfer)
        {
            onApplied(seq);
        }
        thread.wake();
    }

    public void onState(final int key, final Output state)
    {
        if (seat != null)
        {
            seat.onState(key, state.payload());
            thread.wake();
        }
    }

    public void onOutput(final Output output)
    {
        if (seat != null)
        {
            seat.onOutput(output.payload());
            thread.wake();
        }
    }

    @Override
    public void onApplied(final long seq)
    {
        if (isReply(seq))
        {
            reply.complete(seat);
        }
    }

    public void onRequestRefused(final long seq, final Refusal cause)
    {
        if (isReply(seq))
        {
            reply.completeExceptionally(new CallRefusedException(cause.code()));
        }
    }

    private boolean isReply(final long seq)
    {
        final boolean isReply = seq != 0 && seq == requestSeq && !reply.isDone();
        if (isReply)
        {
            observer.onReply();
        }
        return isReply;
    }

    @Override
    public void onChanged(final Party changed, final PartyEvent event)
    {
        party = changed;
        ticket.onParty(changed);
        if (event.change() == PartyChange.SEATS_REFUSED)
        {
            refuseSeat("the seats of the party", event.code(), "");
        }
        group.forEach((mate) -> run.links.get(mate).thread.wake());
    }

    @Override
    public void onLeft(final long partyId, final PartyChange change)
    {
        party = null;
    }

    /** A ticket whose match fails on the way waits again, or reports its own end. */
    public void onTravelFailed(final Refusal cause)
    {
        if (!ticket.isOpen())
        {
            refuseSeat("the transfer", cause.code(), "");
        }
    }

    /** Ends the script's wait for a seat. */
    void refuseSeat(final String action, final RefusalCode code, final String detail)
    {
        seatRefusal = new BotRefusal(action, code.name(), detail);
        thread.wake();
    }

    /**
     * Sends a request, and waits for its reply.
     *
     * @param sender returns the number of the request.
     * @return the seat at the time of the reply, or null.
     */
    MirroredSeat request(final String action, final LongSupplier sender)
    {
        return call(action, () ->
        {
            reply = new CompletableFuture<>();
            requestSeq = sender.getAsLong();
            if (requestSeq == 0)
            {
                throw new CallRefusedException(RefusalCode.NOT_LOGGED_IN);
            }
            observer.onRequestSent();
            return reply;
        });
    }

    /** Starts an operation of the SDK on the polling thread, and waits for its result. */
    <T> T call(final String action, final Supplier<CompletableFuture<T>> operation)
    {
        final CompletableFuture<Void> turn = new CompletableFuture<>();
        final CompletableFuture<T> result = turn.thenCompose((none) -> operation.get());
        result.whenComplete((value, failure) -> thread.wake());
        thread.post(() -> turn.complete(null));
        thread.await("the reply to " + action, result::isDone);
        try
        {
            return result.join();
        }
        catch (final CompletionException ex)
        {
            // A new exception has the line of the script.
            throw ex.getCause() instanceof CallRefusedException refusal ?
                new BotRefusal(action, refusal.code().name(), refusal.detail()) :
                new IllegalArgumentException(action + ": " + ex.getCause().getMessage(), ex.getCause());
        }
    }
}

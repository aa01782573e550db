package io.muster.client;

import io.muster.client.state.Seat;
import io.muster.codecs.AttachedDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatClosedDecoder;
import io.muster.codecs.SeatGrantedDecoder;
import io.muster.codecs.TransferFailedDecoder;
import io.muster.codecs.WelcomeDecoder;
import io.muster.codecs.frame.RefusalSentences;

/** Follows the seat that the master has given to a player, by the events of its mailbox and by each Welcome. */
final class SeatEvents
{
    private final Player player;
    private final Client client;
    private final GuardedListener listener;
    private final Seat seat;
    private WelcomeSeat welcome = new WelcomeSeat(0, 0, 0, 0, "");
    private String gameType = "";
    private long code;
    /**
     * The last event before this client had the user. The mailbox repeats such events if an earlier client has not
     * acknowledged them, but the first Welcome already had their result.
     */
    private long inheritedEventSeq;
    private boolean hasInheritedSeat;
    private boolean isSeatUnknown;

    private record WelcomeSeat(long eventSeq, long instanceId, int index, int seatsMax, String gameType)
    {
    }

    SeatEvents(final Player player, final Client client, final GuardedListener listener, final Seat seat)
    {
        this.player = player;
        this.client = client;
        this.listener = listener;
        this.seat = seat;
    }

    String gameType()
    {
        return seat.instanceId() == 0 ? "" : gameType;
    }

    String code()
    {
        return seat.instanceId() != 0 && Keyword.isKeyword(code) ? Keyword.text(code) : "";
    }

    /** Returns true if the player has taken over a seat of an earlier client. */
    boolean onWelcome(final WelcomeDecoder message, final boolean isSameUser)
    {
        welcome = new WelcomeSeat(
            message.eventSeq(), message.instanceId(), message.seat(), message.seatsMax(), message.gameType());
        if (isSameUser)
        {
            seat.resume(client.nowNs());
            return false;
        }
        isSeatUnknown = false;
        inheritedEventSeq = welcome.eventSeq;
        hasInheritedSeat = welcome.instanceId != 0;
        useSeatOfWelcome();
        seat.awaitNumbers();
        return hasInheritedSeat;
    }

    /**
     * Events up to this one may be lost. Uses the seat of the last Welcome if that is later.
     *
     * @param skippedEventSeq the latest event that has not arrived. It is later than the Welcome if the session node
     *                        had lost its link to the master while the connection stayed open.
     * @return false if only the Welcome of a new connection has the seat.
     */
    boolean onResync(final long eventSeq, final long skippedEventSeq)
    {
        isSeatUnknown = skippedEventSeq > welcome.eventSeq;
        if (isSeatUnknown)
        {
            return false;
        }
        if (eventSeq <= welcome.eventSeq && welcome.instanceId != seat.instanceId())
        {
            useSeatOfWelcome();
        }
        listener.onResync(player);
        return true;
    }

    /** Called after each Welcome, for which a Resync may wait. */
    void finishResync()
    {
        if (isSeatUnknown)
        {
            onResync(welcome.eventSeq, 0);
        }
    }

    void on(final SeatGrantedDecoder message)
    {
        final long requestSeq = player.pending().firstSeqOf(message.requestSeq());
        if (player.pending().acceptReply(message.eventSeq(), message.requestSeq()) &&
            message.eventSeq() > inheritedEventSeq)
        {
            seat.take(message.instanceId(), message.seat(), message.seatsMax(), client.nowNs());
            gameType = message.gameType();
            code = message.code();
            if (message.keepsTicketRaw() != BooleanType.TRUE.value())
            {
                player.facets().onSeatGranted(message.eventSeq());
            }
            listener.onSeatGranted(player, requestSeq);
        }
    }

    /** A restarted application without a seat learns how its last seat has ended. */
    void on(final SeatClosedDecoder message)
    {
        final boolean isInherited = message.eventSeq() <= inheritedEventSeq;
        if (player.pending().acceptReply(message.eventSeq(), message.requestSeq()) &&
            !(isInherited && hasInheritedSeat))
        {
            if (seat.instanceId() == message.instanceId())
            {
                seat.release();
            }
            listener.onSeatClosed(
                player, isInherited ? 0 : message.requestSeq(), message.instanceId(), message.reason(), message.text());
        }
    }

    void on(final TransferFailedDecoder message)
    {
        if (player.pending().acceptEvent(message.eventSeq()))
        {
            final RefusalCode cause = message.code();
            final String sentence = message.textLength() == 0 ? RefusalSentences.of(cause) : message.text();
            listener.onTravelFailed(player, new Refusal(cause, sentence), message.userId());
        }
    }

    void on(final AttachedDecoder message)
    {
        if (message.instanceId() == seat.instanceId() && Keyword.isKeyword(message.code()))
        {
            code = message.code();
        }
    }

    private void useSeatOfWelcome()
    {
        seat.take(welcome.instanceId, welcome.index, welcome.seatsMax, client.nowNs());
        gameType = welcome.gameType;
        code = Keyword.NONE;
    }
}

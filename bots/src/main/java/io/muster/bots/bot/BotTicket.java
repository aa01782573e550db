package io.muster.bots.bot;

import io.muster.client.party.Party;
import io.muster.client.ticket.TicketListener;
import io.muster.client.ticket.TicketRequest;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.match.PlayerAttributes;

import java.util.concurrent.TimeUnit;

/** The ticket of a bot, alone or with its party. The bot accepts each match. Owned by the polling thread. */
final class BotTicket implements TicketListener
{
    private final BotLink link;
    private volatile boolean isOpen;
    private boolean isMatched;
    private boolean isPartyQueued;
    private long id;
    private long openedNs;

    BotTicket(final BotLink link)
    {
        this.link = link;
        link.player.party().prepareTicket(new PlayerAttributes(), this);
    }

    /** True while the ticket waits. The script may read this. */
    boolean isOpen()
    {
        return isOpen;
    }

    /** @return false if another ticket is open. */
    boolean submit(final String queue, final PlayerAttributes attributes)
    {
        final boolean isSubmitted = link.player.tickets().submit(new TicketRequest(++id, queue, attributes), this);
        if (isSubmitted)
        {
            open();
        }
        return isSubmitted;
    }

    void onParty(final Party party)
    {
        if (!isPartyQueued && !party.queues().isEmpty())
        {
            open();
        }
        isPartyQueued = !party.queues().isEmpty();
    }

    private void open()
    {
        isOpen = true;
        isMatched = false;
        openedNs = System.nanoTime();
        link.seatRefusal = null;
        link.observer.tickets().submitted++;
    }

    /** After a match that has failed on the way, the seat is that in the area, and the ticket waits again. */
    void onSeatGranted()
    {
        if (isOpen && isMatched && !link.player.tickets().isOpen())
        {
            isOpen = false;
            link.observer.tickets().matched++;
            link.observer.tickets().waitsMs.recordValue(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - openedNs));
        }
    }

    @Override
    public void onProposed(final int answerWithinMs)
    {
        link.player.tickets().answer(true);
    }

    @Override
    public void onMatchFound(final long matchId, final String queue, final int team, final String region)
    {
        isMatched = true;
    }

    @Override
    public void onEnded(final RefusalCode code, final String detail)
    {
        isOpen = false;
        link.observer.tickets().timedOut += code == RefusalCode.TICKET_TIMED_OUT ? 1 : 0;
        link.observer.tickets().cancelled += code == RefusalCode.TICKET_CANCELLED ? 1 : 0;
        link.refuseSeat("the ticket", code, detail);
    }
}

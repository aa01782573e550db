package io.muster.match.queue;

import io.muster.codecs.RefusalCode;
import io.muster.match.ticket.Member;
import io.muster.match.ticket.Ticket;
import io.muster.match.ticket.TicketCopy;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;

/** The latest players whose tickets have left a queue without a match, so that they can still be explained. */
final class EndedTickets
{
    /** The oldest entry is reused beyond this number. */
    static final int PLAYERS_MAX = 4_096;

    private final ArrayDeque<EndedTicket> entries = new ArrayDeque<>();

    /** The end of the ticket of one player. */
    static final class EndedTicket
    {
        private final TicketCopy copy = new TicketCopy();
        long userId;
        long createdMs;
        long endedMs;
        RefusalCode code;
        /** The reason why the queue has not admitted the ticket, or null. */
        String refusal;
        /** The whole ticket; null if it was refused or its party was not complete. */
        Ticket ticket;
    }

    /** Records an end, before the player is removed. Guest copies are left to the owner of their range. */
    void add(final Member member, final RefusalCode code, final String refusal, final long nowMs)
    {
        if (!member.isGuest)
        {
            final EndedTicket ended = entries.size() == PLAYERS_MAX ? entries.poll() : new EndedTicket();
            ended.userId = member.userId;
            ended.createdMs = member.createdMs;
            ended.endedMs = nowMs;
            ended.code = code;
            ended.refusal = refusal;
            ended.ticket = refusal != null || member.ticket == null ? null : ended.copy.copy(member.ticket);
            entries.add(ended);
        }
    }

    Optional<EndedTicket> latestOf(final long userId)
    {
        return entries.stream().filter((it) -> it.userId == userId).reduce((older, newer) -> newer);
    }

    /** Returns the whole tickets that have ended at or after a time, earliest first. */
    List<Ticket> since(final long timeMs)
    {
        return entries.stream().filter((it) -> it.endedMs >= timeMs && it.ticket != null).map((it) -> it.ticket)
            .toList();
    }
}

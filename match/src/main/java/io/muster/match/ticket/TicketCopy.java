package io.muster.match.ticket;

import java.util.ArrayList;
import java.util.List;

/** A copy of a ticket and its players that outlasts them. It is reused. */
public final class TicketCopy
{
    public final Ticket ticket = new Ticket();
    private final List<Member> members = new ArrayList<>(1);

    /** Returns the copy, which is in no pool. */
    public Ticket copy(final Ticket source)
    {
        ticket.of(copy(source.first, 0));
        ticket.former = source.former;
        ticket.key = source.key;
        ticket.stage = source.stage;
        ticket.seatsFree = source.seatsFree;
        return ticket;
    }

    private Member copy(final Member source, final int index)
    {
        if (index == members.size())
        {
            members.add(new Member());
        }
        final Member member = members.get(index).copy(source);
        member.next = source.next == null ? null : copy(source.next, index + 1);
        return member;
    }
}

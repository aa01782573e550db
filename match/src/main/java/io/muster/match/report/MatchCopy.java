package io.muster.match.report;

import io.muster.match.rule.RuleSet;
import io.muster.match.ticket.Lineup;
import io.muster.match.ticket.Member;
import io.muster.match.ticket.Ticket;

import java.util.ArrayList;
import java.util.List;

/** A copy of a match that outlasts its tickets. It is reused. */
public final class MatchCopy
{
    public final Lineup lineup;
    public long matchId;
    public long madeMs;
    private final List<Ticket> tickets = new ArrayList<>();
    private final List<Member> members = new ArrayList<>();

    public MatchCopy(final RuleSet rules)
    {
        lineup = rules.newLineup();
    }

    public void copy(final Lineup match, final long newMatchId, final long nowMs)
    {
        matchId = newMatchId;
        madeMs = nowMs;
        lineup.clear();
        while (members.size() < match.players())
        {
            members.add(new Member());
            tickets.add(new Ticket());
        }
        for (int i = 0; i < match.count(); i++)
        {
            final Ticket source = match.ticket(i);
            final Ticket ticket = tickets.get(i).of(copy(source.first, lineup.players()));
            ticket.key = source.key;
            ticket.stage = source.stage;
            ticket.seatsFree = source.seatsFree;
            lineup.add(ticket, match.teamOf(i));
        }
    }

    private Member copy(final Member source, final int index)
    {
        final Member member = members.get(index).copy(source);
        member.next = source.next == null ? null : copy(source.next, index + 1);
        return member;
    }

    /** True if an id is that of the match or of one of its users. */
    public boolean has(final long id)
    {
        return id == matchId || members.stream().limit(lineup.players()).anyMatch((member) -> member.userId == id);
    }
}

package io.muster.match.offline;

import io.muster.codecs.BackfillSeatDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.match.TextHash;
import io.muster.match.offline.RecordedTicket.RecordedPlayer;
import io.muster.match.pool.TicketPool;
import io.muster.match.rule.RuleSet;
import io.muster.match.ticket.Member;
import io.muster.match.ticket.Ticket;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongFunction;

/** A running instance with free seats, from the captured events of one generation. */
final class CapturedInstance
{
    final long generation;
    private final Map<Long, Short> teams = new HashMap<>();
    private final long sinceMs;
    private final int players;
    private final int seatsFree;
    private String region = "";
    private Member former;

    CapturedInstance(final BackfillSeatDecoder first)
    {
        generation = first.generation();
        sinceMs = first.sinceMs();
        players = first.players();
        seatsFree = first.seatsFree();
    }

    void on(final BackfillSeatDecoder event)
    {
        if (event.isFormer() == BooleanType.TRUE)
        {
            final Member member = new Member();
            member.userId = event.userId();
            member.next = former;
            former = member;
        }
        else
        {
            teams.put(event.userId(), event.ruleTeam());
            region = event.region();
        }
    }

    /**
     * Adds its ticket to a pool.
     *
     * @param seated returns the player of a user, or null if the queue has not admitted it.
     * @return null if the queue did not fill the instance, or the capture lacks a player.
     */
    Ticket addTo(final TicketPool pool, final RuleSet rules, final LongFunction<RecordedPlayer> seated)
    {
        final List<RecordedPlayer> all = teams.keySet().stream().sorted().map(seated::apply).filter(Objects::nonNull)
            .toList();
        if (all.size() != players || players >= rules.playersMax())
        {
            return null;
        }
        final Member first = new RecordedTicket("", sinceMs, RecordedTicket.NEVER, all).membersFor(rules);
        for (Member member = first; member != null; member = member.next)
        {
            member.team = teams.get(member.userId);
            if (rules.latency() != null && !region.isEmpty())
            {
                member.keepOnly(rules.latency().slot(), TextHash.of(region));
            }
        }
        final Ticket ticket = pool.add(first, seatsFree);
        ticket.former = former;
        return ticket;
    }
}

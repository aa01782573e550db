package io.muster.match.offline;

import io.muster.codecs.BackfillSeatDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.match.json.JsonDocument;
import io.muster.match.language.QueueDefinition;
import io.muster.match.offline.RecordedTicket.RecordedPlayer;
import io.muster.match.pool.TicketPool;
import io.muster.match.report.Explainer;
import io.muster.match.rule.RuleSet;
import io.muster.match.ticket.Lineup;
import io.muster.match.ticket.Member;
import io.muster.match.ticket.Ticket;
import io.muster.node.error.ErrorCode;

import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** One queue as the records of a capture show it, up to the record that was read last. */
public final class CapturedQueue
{
    private static final List<String> INCOMPLETE = List.of("the capture lacks the rules or a ticket of that time");

    public final String name;
    /** The players in the queue, by user. */
    final Map<Long, Arrival> present = new LinkedHashMap<>();
    /** The running instances with free seats, by id. The captures of release 85d26fa lack them. */
    final Map<Long, CapturedInstance> instances = new LinkedHashMap<>();
    long nowMs;
    private String text;
    private final Map<Long, Arrival> seated = new HashMap<>();
    /** By first user and creation time, so that a ticket counts once on all nodes. */
    private final Map<String, RecordedTicket> tickets = new LinkedHashMap<>();

    record Arrival(RecordedPlayer player, long createdMs, long partyKey, int players)
    {
    }

    CapturedQueue(final String name)
    {
        this.name = name;
    }

    /** Returns the last definition in the capture. */
    public QueueDefinition definition()
    {
        if (text == null)
        {
            throw ErrorCode.MATCH_TARGET_UNKNOWN.exception("the capture has no definition of " + name);
        }
        return new QueueDefinition(JsonDocument.of(name, text));
    }

    public List<RecordedTicket> tickets()
    {
        return List.copyOf(tickets.values());
    }

    void onArrival(final Arrival arrival, final boolean isSeated)
    {
        (isSeated ? seated : present).put(arrival.player.userId(), arrival);
        final RecordedTicket ticket = isSeated ? null : ticketOf(arrival);
        if (ticket != null)
        {
            tickets.putIfAbsent(ticket.name(), ticket);
        }
    }

    /** Sets the rules. The players and instances of other rules are offered again, if they still fit. */
    void onLoaded(final String definition)
    {
        if (!definition.equals(text) && text != null)
        {
            seated.clear();
        }
        text = definition;
    }

    void on(final BackfillSeatDecoder event)
    {
        final CapturedInstance known = instances.remove(event.instanceId());
        if (event.players() > 0)
        {
            final CapturedInstance instance =
                known != null && known.generation == event.generation() ? known : new CapturedInstance(event);
            instance.on(event);
            instances.put(event.instanceId(), instance);
        }
    }

    void onLeft(final long userId, final RefusalCode code)
    {
        final RecordedTicket ticket = code == RefusalCode.NONE || code == RefusalCode.TICKET_TIMED_OUT ? null :
            ticketOf(present.get(userId));
        if (ticket != null)
        {
            tickets.put(ticket.name(), new RecordedTicket(ticket.name(), ticket.createdMs(), nowMs, ticket.players()));
        }
        present.remove(userId);
    }

    /** Returns null while a party is not complete. */
    private RecordedTicket ticketOf(final Arrival arrival)
    {
        if (arrival == null)
        {
            return null;
        }
        final List<Arrival> party = arrival.partyKey == 0 ? List.of(arrival) :
            present.values().stream().filter((it) -> it.partyKey == arrival.partyKey).toList();
        return party.size() == arrival.players ? ticketOf(party) : null;
    }

    private static RecordedTicket ticketOf(final List<Arrival> party)
    {
        final long createdMs = party.stream().mapToLong(Arrival::createdMs).max().orElseThrow();
        final List<RecordedPlayer> players =
            party.stream().map(Arrival::player).sorted(Comparator.comparingLong(RecordedPlayer::userId)).toList();
        return new RecordedTicket(players.get(0).playerId() + "@" + createdMs, createdMs, RecordedTicket.NEVER,
            players);
    }

    List<String> explainWaiting(final long userId)
    {
        if (text == null)
        {
            return INCOMPLETE;
        }
        final RuleSet rules = definition().rules;
        final TicketPool pool = new TicketPool(rules);
        final Ticket ticket = fill(pool, rules).get(userId);
        final Map<Ticket, Long> instanceIds = new IdentityHashMap<>();
        instances.forEach((id, instance) -> instanceIds.put(
            instance.addTo(pool, rules, (user) -> seated.containsKey(user) ? seated.get(user).player : null), id));
        return ticket == null ? List.of("its party was not complete") :
            new Explainer(rules, pool, (id) -> "user " + id).ofWaiting(ticket, nowMs, instanceIds::get);
    }

    /** @param teams of the users, in the order of the match. */
    List<String> explainMatch(final Map<Long, Short> teams, final boolean isBackfill)
    {
        if (text == null)
        {
            return INCOMPLETE;
        }
        final RuleSet rules = definition().rules;
        final TicketPool pool = new TicketPool(rules);
        final Map<Long, Ticket> byUser = fill(pool, rules);
        final Lineup match = rules.newLineup();
        final List<Arrival> playing = teams.keySet().stream().filter((id) -> !byUser.containsKey(id)).map(seated::get)
            .toList();
        if (playing.contains(null) || playing.isEmpty() == isBackfill)
        {
            return INCOMPLETE;
        }
        if (isBackfill)
        {
            final Ticket instance = pool.add(ticketOf(playing).membersFor(rules), 1);
            for (Member member = instance.first; member != null; member = member.next)
            {
                member.team = teams.get(member.userId);
            }
            match.add(instance, 0);
        }
        teams.keySet().stream().map(byUser::get).filter(Objects::nonNull).distinct()
            .forEach((ticket) -> match.add(ticket, teams.get(ticket.first.userId)));
        return new Explainer(rules, pool, (id) -> "user " + id).ofMatch(match, nowMs);
    }

    private Map<Long, Ticket> fill(final TicketPool pool, final RuleSet rules)
    {
        final Map<Long, Ticket> byUser = new HashMap<>();
        for (final Arrival arrival : present.values())
        {
            final RecordedTicket source = byUser.containsKey(arrival.player.userId()) ? null : ticketOf(arrival);
            if (source != null)
            {
                final Ticket ticket = pool.add(source.membersFor(rules), 0);
                source.players().forEach((player) -> byUser.put(player.userId(), ticket));
            }
        }
        return byUser;
    }
}

package io.muster.match.queue;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.RefusalSentences;
import io.muster.codecs.match.AttributeValues;
import io.muster.match.expression.Values;
import io.muster.match.pool.TicketPool;
import io.muster.match.queue.EndedTickets.EndedTicket;
import io.muster.match.report.Explainer;
import io.muster.match.ticket.Attribute;
import io.muster.match.ticket.Member;
import io.muster.match.ticket.Ticket;
import io.muster.match.ticket.TicketCopy;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.stream.Collectors;

/** Lists the waiting players of a queue on this node, and explains tickets that have ended. */
public record TicketInspector(MatchQueue queue)
{
    /** Tickets that time out together leave one after the other, and still count as each other's company. */
    private static final long TOGETHER_MS = 1_000;
    /** The tickets with the nearest keys against which an ended ticket is explained. */
    private static final int NEIGHBOURS_MAX = 1_024;

    /** Returns the number of waiting players as {@code total}, and the oldest of them as {@code items}. */
    public ObjectNode list(final int rowsMax)
    {
        final Comparator<Member> byAge =
            Comparator.comparingLong((Member it) -> it.createdMs).thenComparingLong((it) -> it.userId);
        final PriorityQueue<Member> oldest = new PriorityQueue<>(byAge.reversed());
        int total = 0;
        for (final Member member : queue.members.values())
        {
            total += member.isGuest ? 0 : 1;
            if (!member.isGuest && oldest.add(member) && oldest.size() > rowsMax)
            {
                oldest.poll();
            }
        }
        final ObjectNode json = JsonNodeFactory.instance.objectNode().put("total", total);
        final ArrayNode rows = json.putArray("items");
        oldest.stream().sorted(byAge).forEach((member) -> write(member, rows.addObject()));
        return json;
    }

    private void write(final Member member, final ObjectNode row)
    {
        final Attribute key = queue.rules.algorithm.key();
        final double value = key == null ? Double.NaN : member.values[key.slot()];
        final List<Long> party = queue.parties.of(member.userId);
        row.put("queue", Keyword.text(queue.route.queue)).put("userId", member.userId)
            .put("state", member.ticket == null ? "waiting for party" :
            queue.proposals.of(member.ticket) == null ? "waiting" : "proposed")
            .put("waitedMs", Math.max(0, queue.host.nowMs - member.createdMs))
            .put("party", party == null ? "" : party.stream().map(String::valueOf).collect(Collectors.joining(",")))
            .put("key", Double.isNaN(value) ? "" : Values.format(value))
            .put("attributes", member.attributeBytes == 0 ? "" :
            AttributeValues.decode(new UnsafeBuffer(member.attributes, 0, member.attributeBytes)).stream()
            .map(TicketInspector::textOf).collect(Collectors.joining(" ")).replaceAll("\\p{Cc}", "?"));
    }

    private static String textOf(final AttributeValues attribute)
    {
        return (attribute.name().isEmpty() ? "" : attribute.name() + "=") + attribute.values().stream()
            .map((value) -> switch (attribute.kind())
            {
                case NUMBER -> Values.format(value.getValue());
                case STRING, STRING_LIST -> value.getKey();
                default -> value.getKey() + (value.getValue() == 0 ? "" : ":" + Values.format(value.getValue()));
            }).collect(Collectors.joining(","));
    }

    /** @param place names the queue in the heading. */
    List<String> explain(final EndedTicket ended, final String place)
    {
        final boolean hasCode = ended.code != RefusalCode.NONE;
        final List<String> lines = new ArrayList<>(List.of("the ticket of user " + ended.userId + place +
            (hasCode ? " ended with " + ended.code : " left this node") + " after " +
            Explainer.seconds(ended.endedMs - ended.createdMs) + ", " +
            Explainer.seconds(queue.host.nowMs - ended.endedMs) + " ago", hasCode ? RefusalSentences.of(ended.code) :
            "it was matched elsewhere, has moved to another range, or its player has disconnected"));
        if (ended.refusal != null && !ended.refusal.isEmpty())
        {
            lines.add(ended.refusal.replaceAll("\\p{Cc}", "?"));
        }
        if (ended.refusal == null && hasCode && ended.code != RefusalCode.MATCH_NOT_ACCEPTED)
        {
            lines.addAll(obstaclesOf(ended));
        }
        return lines;
    }

    /** The ticket of a party ends with its first member, so the entries of the other members lack it. */
    private List<String> obstaclesOf(final EndedTicket ended)
    {
        final List<Ticket> others = new ArrayList<>(queue.ended.since(ended.endedMs - TOGETHER_MS));
        final Ticket own = ended.ticket != null ? ended.ticket :
            others.stream().filter((it) -> it.has(ended.userId)).findFirst().orElse(null);
        if (own == null)
        {
            return List.of("its party was not complete");
        }
        queue.pool.forEach(others::add);
        final TicketPool pool = new TicketPool(queue.rules);
        final Ticket ticket = addCopy(own, pool);
        final Map<Ticket, Long> instanceIds = new IdentityHashMap<>();
        final Set<Long> users = new HashSet<>();
        others.stream().filter((it) -> it.createdMs <= ended.endedMs &&
            (it.isBackfill() || !own.has(it.first.userId) && users.add(it.first.userId)))
            .sorted(Comparator.comparingDouble((it) -> Math.abs(it.key - own.key))).limit(NEIGHBOURS_MAX)
            .forEach((it) -> instanceIds.put(addCopy(it, pool), queue.backfills.instanceOf(it)));
        final List<String> lines = new ArrayList<>(List.of("at its end, among the tickets that have had no match:"));
        new Explainer(queue.rules, pool, (userId) -> "user " + userId)
            .ofWaiting(ticket, ended.endedMs, instanceIds::get).forEach((line) -> lines.add("  " + line));
        return lines;
    }

    private static Ticket addCopy(final Ticket source, final TicketPool pool)
    {
        final Ticket ticket = pool.add(new TicketCopy().copy(source).first, source.seatsFree);
        ticket.former = source.former;
        return ticket;
    }
}

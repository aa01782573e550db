package io.muster.match.queue;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.Keyword;
import io.muster.codecs.QueueState;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.match.RangeTable;
import io.muster.codecs.match.Ranges;
import io.muster.codecs.match.TicketPoints;
import io.muster.match.expression.Values;
import io.muster.match.report.Explainer;
import io.muster.match.report.MatchCopy;
import io.muster.match.ticket.Attribute;
import io.muster.match.ticket.Member;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Describes a queue of this node for operators. */
public record QueueInspector(MatchQueue queue)
{
    private static final int RECENT_MAX = 3;

    public ObjectNode status()
    {
        final RangeTable table = queue.route.ranges;
        final ObjectNode json = JsonNodeFactory.instance.objectNode().put("queue", Keyword.text(queue.route.queue))
            .put("nodeId", queue.host.nodeId).put("version", queue.version).put("state",
            queue.route.state.name().toLowerCase(Locale.ROOT)).put("game", queue.definition.game).put("epoch",
            table.epoch()).put("isOwner", table.has(queue.host.nodeId)).put("previousPercent", table.previousPercent())
            .put("ticketsPerSecond", queue.load.rate()).put("backfills", queue.backfills.count()).put("obstacle",
            obstacle());
        write(table.current(), json.putArray("ranges"));
        write(table.previous(), json.putArray("previous"));
        queue.usage.notesForUsers().forEach(json.putArray("notes")::add);
        json.set("definition", queue.definition.json);
        final ArrayNode recent = json.putArray("recentMatches");
        queue.proposals.history().skip(Math.max(0, queue.proposals.history().count() - RECENT_MAX))
            .forEach((match) -> recent.add(match.matchId));
        return queue.statistics.write(json, queue.pool);
    }

    private static void write(final Ranges ranges, final ArrayNode rows)
    {
        for (int i = 0; i < ranges.count(); i++)
        {
            rows.addObject().put("from", i == 0 ? "-inf" : keyOf(ranges.low(i))).put("to",
                i == ranges.count() - 1 ? "inf" : keyOf(ranges.low(i + 1))).put("nodeId", ranges.nodeId(i));
        }
    }

    private static String keyOf(final long point)
    {
        return Values.format(TicketPoints.keyOf(point));
    }

    private String obstacle()
    {
        if (queue.host.samples.isOff(queue.definition.game))
        {
            return SampleGames.OFF;
        }
        return queue.route.state == QueueState.PAUSED ? "the queue is paused" : queue.proposals.obstacle() ==
            RefusalCode.NONE ? "" : "the master refused the last match with " + queue.proposals.obstacle();
    }

    /**
     * Explains the ticket of a user, or else the end of its latest ticket, or a recent match with this id or user.
     *
     * @return no lines if there is none of these.
     */
    public List<String> explain(final long id)
    {
        final Explainer explainer = new Explainer(queue.rules, queue.pool, (userId) -> "user " + userId);
        final Member member = queue.members.get(id);
        final long nowMs = queue.host.nowMs;
        final String place = " in " + Keyword.text(queue.route.queue) + " (version " + queue.version + ")";
        final List<String> lines = new ArrayList<>();
        if (member == null)
        {
            final MatchCopy match =
                queue.proposals.history().filter((it) -> it.has(id)).reduce((older, newer) -> newer).orElse(null);
            final EndedTickets.EndedTicket ended = queue.ended.latestOf(id).orElse(null);
            if (ended != null && (match == null || match.madeMs < ended.createdMs))
            {
                lines.addAll(new TicketInspector(queue).explain(ended, place));
            }
            else if (match != null)
            {
                lines.add("match " + match.matchId + place + ", made " + Explainer.seconds(nowMs - match.madeMs) +
                    " ago");
                lines.addAll(explainer.ofMatch(match.lineup, match.madeMs));
            }
        }
        else
        {
            lines.add("user " + id + " has waited " + Explainer.seconds(nowMs - member.createdMs) + place +
                keyOf(member) + (member.isGuest ? ", here as a guest" : ""));
            lines.addAll(member.ticket == null ?
                List.of("user " + queue.parties.missingFor(id) + " of its party has no ticket with the same members") :
                queue.proposals.of(member.ticket) != null ?
                List.of("its match waits for players to accept, or for the master") :
                explainer.ofWaiting(member.ticket, nowMs, queue.backfills::instanceOf));
            if (!obstacle().isEmpty())
            {
                lines.add(obstacle());
            }
        }
        return lines;
    }

    private String keyOf(final Member member)
    {
        final Attribute key = queue.rules.algorithm.key();
        return key == null ? "" : " with " + key.name() + " " + Values.format(member.values[key.slot()]) +
            (key.source() == Attribute.AttributeSource.RATING && member.isProvisional ? " (provisional)" : "");
    }
}

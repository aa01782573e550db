package io.muster.match.offline;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.match.language.QueueDefinition;
import io.muster.match.pool.TicketPool;
import io.muster.match.report.Explainer;
import io.muster.match.report.QueueStatistics;
import io.muster.match.ticket.Member;
import io.muster.match.ticket.Ticket;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * Runs tickets through one pool with a driven clock, until each is matched or has ended. Every match is accepted and
 * placed at once, and nothing is backfilled.
 * <p>
 * A pass reads every waiting ticket, which would be most of the work of a long run with a crowded pool. So such a pool
 * gets fewer passes than in a match node, and each pass may do more work.
 */
public final class OfflineRun
{
    private static final long PASS_MS = 50;
    private static final long CROWDED_PASS_MS = 250;
    private static final int CROWDED_TICKETS = 500;

    public final List<MadeMatch> matches = new ArrayList<>();
    public final List<UnmatchedTicket> unmatched = new ArrayList<>();
    public final QueueStatistics statistics;
    private final PriorityQueue<Deadline> deadlines =
        new PriorityQueue<>(Comparator.comparingLong(Deadline::timeMs).thenComparingLong((it) -> it.first.userId));
    /** The number of each user's last match, for the rule {@code noRematch}. */
    private final Long2LongHashMap lastMatches = new Long2LongHashMap(0);
    private final Long2ObjectHashMap<String> names = new Long2ObjectHashMap<>();
    private final QueueDefinition definition;
    private final TicketPool pool;
    private final Explainer explainer;
    private final int explainedMax;
    private long nowMs;

    /**
     * A match.
     *
     * @param teams the ids of the players by team.
     */
    public record MadeMatch(long timeMs, Map<String, List<String>> teams, List<String> explanation)
    {
    }

    /**
     * A ticket without a match.
     *
     * @param outcome refused, cancelled or timed out.
     */
    public record UnmatchedTicket(long timeMs, String ticket, String outcome, List<String> explanation)
    {
    }

    private record Deadline(long timeMs, RecordedTicket source, Member first)
    {
    }

    /** @param explainedMax the number of matches, and of other outcomes, that get an explanation. */
    public OfflineRun(final QueueDefinition definition, final int explainedMax)
    {
        this.definition = definition;
        this.explainedMax = explainedMax;
        pool = new TicketPool(definition.rules);
        statistics = new QueueStatistics(definition.rules);
        explainer = new Explainer(definition.rules, pool, names::get);
    }

    /** @param progress receives the number of tickets that have an outcome. */
    public OfflineRun run(final List<RecordedTicket> tickets, final IntConsumer progress)
    {
        final Deque<RecordedTicket> arrivals =
            new ArrayDeque<>(tickets.stream().sorted(Comparator.comparingLong(RecordedTicket::createdMs)).toList());
        for (nowMs = 0; !arrivals.isEmpty() || pool.waiting() > 0; nowMs += PASS_MS)
        {
            nowMs = pool.waiting() > 0 ? nowMs : Math.max(nowMs, arrivals.peek().createdMs() / PASS_MS * PASS_MS);
            while (!arrivals.isEmpty() && arrivals.peek().createdMs() <= nowMs)
            {
                add(arrivals.poll());
            }
            expire();
            if (pool.waiting() <= CROWDED_TICKETS)
            {
                pass(TicketPool.PASS_WORK_MAX);
            }
            else if (nowMs % CROWDED_PASS_MS == 0)
            {
                pass(TicketPool.PASS_WORK_MAX * CROWDED_PASS_MS / PASS_MS);
            }
            progress.accept(tickets.size() - arrivals.size() - pool.waiting());
            skipIdlePasses(arrivals.isEmpty() ? Long.MAX_VALUE : arrivals.peek().createdMs());
        }
        return this;
    }

    private void skipIdlePasses(final long arrivalMs)
    {
        if (pool.waiting() > 0)
        {
            final long dueMs = Math.min(Math.min(arrivalMs, deadlines.peek().timeMs), pool.idleUntilMs());
            nowMs += dueMs > nowMs ? (dueMs - nowMs - 1) / PASS_MS * PASS_MS : 0;
        }
    }

    private void add(final RecordedTicket source)
    {
        String problem = definition.rules.problemOfParty(source.players().size());
        source.players().forEach((player) -> names.put(player.userId(), player.playerId()));
        try
        {
            if (problem == null)
            {
                final Ticket ticket = pool.add(source.membersFor(definition.rules, lastMatches::get), 0);
                statistics.predict(ticket);
                deadlines.add(new Deadline(Math.min(source.cancelledMs(), source.createdMs() + definition.timeoutMs),
                    source, ticket.first));
                return;
            }
        }
        catch (final IllegalArgumentException ex)
        {
            problem = ex.getMessage();
        }
        unmatched.add(new UnmatchedTicket(nowMs, source.name(), "refused", List.of(problem)));
    }

    /** Tickets that end together are all explained before the first is removed. */
    private void expire()
    {
        final List<Ticket> ended = new ArrayList<>();
        while (!deadlines.isEmpty() && deadlines.peek().timeMs <= nowMs)
        {
            final Deadline due = deadlines.poll();
            final Ticket ticket = due.first.ticket;
            if (ticket.first == due.first && ticket.phase == Ticket.TicketPhase.WAITING)
            {
                ended.add(ticket);
                if (due.timeMs != due.source.cancelledMs())
                {
                    statistics.onTimedOut(ticket, definition.timeoutMs);
                }
                unmatched.add(new UnmatchedTicket(nowMs, due.source.name(), due.timeMs == due.source.cancelledMs() ?
                    "cancelled" : "timed out", unmatched.size() < explainedMax ?
                    explainer.ofWaiting(ticket, nowMs, (instance) -> 0) : List.of()));
            }
        }
        ended.forEach(pool::remove);
    }

    private void pass(final long workMax)
    {
        pool.pass(nowMs, workMax, (match) ->
        {
            final Map<String, List<String>> teams = new LinkedHashMap<>();
            for (int team = 0; team < match.teamCount(); team++)
            {
                for (int i = 0; i < match.size(team); i++)
                {
                    teams.computeIfAbsent(definition.rules.shape.teams().get(team).name(), (key) -> new ArrayList<>())
                        .add(names.get(match.member(team, i).userId));
                    lastMatches.put(match.member(team, i).userId, matches.size() + 1);
                }
            }
            teams.replaceAll((team, players) -> List.copyOf(players));
            matches.add(new MadeMatch(nowMs, teams, matches.size() < explainedMax ? explainer.ofMatch(match, nowMs) :
                List.of()));
            statistics.onMatch(match, nowMs);
            IntStream.range(0, match.count()).mapToObj(match::ticket).forEach(pool::remove);
            return true;
        });
    }

    /** Returns the statistics with the number of each outcome. */
    public ObjectNode summary()
    {
        return statistics.write(JsonNodeFactory.instance.objectNode().put("timedOut", count("timed out"))
            .put("cancelled", count("cancelled")).put("refused", count("refused")), pool);
    }

    private long count(final String outcome)
    {
        return unmatched.stream().filter((it) -> it.outcome.equals(outcome)).count();
    }
}

package io.muster.benchmarks.match;

import io.muster.codecs.RangeAction;
import io.muster.codecs.match.QueueRoute;
import io.muster.codecs.match.RangeTable;
import io.muster.codecs.match.Ranges;
import io.muster.codecs.match.TicketPoints;
import io.muster.match.language.QueueDefinition;
import io.muster.match.pool.MatchQuality;
import io.muster.match.pool.TicketPool;
import io.muster.match.queue.MatchSettings;
import io.muster.match.queue.RangeLoad;
import io.muster.match.rule.RuleSet;
import io.muster.match.ticket.Lineup;
import io.muster.match.ticket.Member;
import io.muster.match.ticket.Ticket;
import io.muster.node.settings.Settings;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The pools, range table and load policy of eight match nodes, in one thread. It routes tickets and guest copies as
 * session nodes do. As the master does, it refuses a match whose ticket another node has just placed.
 */
final class RangeCluster
{
    static final int PASS_MS = 50;
    private static final int NODES = 8;

    final QueueRoute route = new QueueRoute();
    final List<RoutedTicket> open = new ArrayList<>();
    private final QueueDefinition definition = TicketWorkload.definition("1v1");
    private final RuleSet rules = definition.rules;
    private final TicketPool[] pools = new TicketPool[NODES + 1];
    private final RangeLoad[] loads = new RangeLoad[NODES + 1];
    private final List<RoutedTicket> slots = new ArrayList<>();
    private final ArrayDeque<RoutedTicket> spare = new ArrayDeque<>();
    private final Predicate<Lineup> onMatch = this::onMatch;
    private final BillionState state;
    private long nowMs;
    private int passingNode;

    /** A ticket with its copy for each node. */
    static final class RoutedTicket
    {
        final Member[] copies = new Member[NODES + 1];
        long id;
        long createdMs;
        double skill;
        long point;
        long endedMs;
        int placingNode;
        /** One bit for each node that has it. */
        int holders;
    }

    RangeCluster(final BillionState state, final int splitRate)
    {
        this.state = state;
        final MatchSettings settings =
            new MatchSettings(Settings.of(null, Map.of("match.splitRate", String.valueOf(splitRate))));
        Arrays.setAll(pools, (node) -> new TicketPool(rules));
        Arrays.setAll(loads, (node) -> new RangeLoad(settings));
        route.ranges.takeOver(0, 1);
    }

    void add(final long id, final long createdMs, final double skill)
    {
        final RoutedTicket ticket = spare.isEmpty() ? newTicket() : spare.pop();
        ticket.id = id;
        ticket.createdMs = createdMs;
        ticket.skill = skill;
        ticket.point = TicketPoints.of(skill, id);
        ticket.endedMs = -1;
        open.add(ticket);
        final int owner = route.ranges.ownerOf(ticket.point);
        loads[owner].onArrival(ticket.point);
        moveTo(ticket, 1 << owner);
    }

    private RoutedTicket newTicket()
    {
        final RoutedTicket ticket = new RoutedTicket();
        for (int node = 1; node <= NODES; node++)
        {
            ticket.copies[node] = new Member();
            ticket.copies[node].userId = slots.size();
            ticket.copies[node].values = new double[2];
        }
        slots.add(ticket);
        return ticket;
    }

    private void moveTo(final RoutedTicket ticket, final int targets)
    {
        for (int nodes = targets | ticket.holders; nodes != 0; nodes &= nodes - 1)
        {
            final int node = Integer.numberOfTrailingZeros(nodes);
            final Member copy = ticket.copies[node];
            if ((targets & 1 << node) == 0)
            {
                pools[node].remove(copy.ticket);
            }
            else if ((ticket.holders & 1 << node) == 0)
            {
                copy.createdMs = ticket.createdMs;
                copy.values[rules.algorithm.key().slot()] = ticket.skill;
                pools[node].add(copy, 0);
            }
            else if (copy.ticket.phase == Ticket.TicketPhase.MATCHED)
            {
                pools[node].putBack(copy.ticket);
            }
        }
        ticket.holders = targets;
    }

    void pass(final long newNowMs)
    {
        nowMs = newNowMs;
        for (passingNode = 1; passingNode <= NODES; passingNode++)
        {
            pools[passingNode].pass(nowMs, TicketPool.PASS_WORK_MAX, onMatch);
        }
        for (int i = open.size() - 1; i >= 0; i--)
        {
            final RoutedTicket ticket = open.get(i);
            if (ticket.endedMs < 0 && nowMs - ticket.createdMs >= definition.timeoutMs)
            {
                ticket.endedMs = nowMs;
                state.onTimedOut(ticket.id, isInItsPool(ticket));
            }
            moveTo(ticket, ticket.endedMs < 0 ? targetsOf(ticket) : 0);
            if (ticket.endedMs >= 0)
            {
                open.set(i, open.get(open.size() - 1));
                open.remove(open.size() - 1);
                spare.push(ticket);
            }
        }
        if (nowMs % RangeLoad.INTERVAL_MS == 0)
        {
            changeRanges();
        }
    }

    private boolean isInItsPool(final RoutedTicket ticket)
    {
        final int node = Integer.numberOfTrailingZeros(ticket.holders);
        final boolean[] isFound = { ticket.copies[node].ticket.phase == Ticket.TicketPhase.MATCHED };
        pools[node].forEach((waiting) -> isFound[0] |= waiting.first == ticket.copies[node]);
        return isFound[0];
    }

    private int targetsOf(final RoutedTicket ticket)
    {
        final long ageMs = nowMs - ticket.createdMs;
        final Ranges ranges = route.ranges.current();
        int targets = 1 << route.ranges.ownerOf(ticket.point);
        final long lowest = TicketPoints.lowestOf(ticket.skill - rules.windowOf(rules.stageAt(ageMs)));
        for (int range = route.lowestGuestRange(ticket.point, lowest, ageMs); range < ranges.rangeOf(ticket.point);
            range++)
        {
            targets |= 1 << ranges.nodeId(range);
        }
        return targets;
    }

    private boolean onMatch(final Lineup match)
    {
        final RoutedTicket one = slots.get((int)match.ticket(0).first.userId);
        final RoutedTicket other = slots.get((int)match.ticket(1).first.userId);
        if (isPlacedElsewhere(one) || isPlacedElsewhere(other))
        {
            state.refused++;
            return true;
        }
        one.endedMs = nowMs;
        other.endedMs = nowMs;
        one.placingNode = passingNode;
        other.placingNode = passingNode;
        state.onMatched(one.id, nowMs - one.createdMs);
        state.onMatched(other.id, nowMs - other.createdMs);
        state.qualities[(int)Math.round(1_000 * MatchQuality.of(rules, match))]++;
        return true;
    }

    /**
     * True if another node has placed a ticket in this pass, before its copy could be withdrawn. Any other second match
     * reaches the ledger, which counts it.
     */
    private boolean isPlacedElsewhere(final RoutedTicket ticket)
    {
        return ticket.endedMs == nowMs && ticket.placingNode != passingNode;
    }

    private void changeRanges()
    {
        final RangeTable table = route.ranges;
        if (table.isMoving())
        {
            table.step();
        }
        for (int node = 1; node <= NODES; node++)
        {
            final RangeAction action = loads[node].decide(table, node, pools[node].waiting());
            if (action == RangeAction.SPLIT)
            {
                split(table, node);
            }
            else if (action != null)
            {
                table.agreeToMerge(node, action == RangeAction.AGREE_TO_MERGE);
                state.merges += table.isMoving() ? 1 : 0;
            }
        }
    }

    private void split(final RangeTable table, final int node)
    {
        final int free = IntStream.rangeClosed(1, NODES).filter((it) -> !table.has(it)).findFirst().orElse(0);
        final long median = free == 0 ? Long.MIN_VALUE : loads[node].median(table, node);
        if (table.maySplit(median))
        {
            table.split(median, free);
            state.splits++;
        }
    }
}

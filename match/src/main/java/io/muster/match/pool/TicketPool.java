package io.muster.match.pool;

import io.muster.match.rule.Rule;
import io.muster.match.rule.RuleSet;
import io.muster.match.ticket.Lineup;
import io.muster.match.ticket.Member;
import io.muster.match.ticket.Ticket;
import io.muster.match.ticket.Ticket.TicketPhase;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The waiting tickets of one queue on one node. A pass takes them oldest first, and each keeps the partners that it
 * finds.
 * <p>
 * A ticket searches again only after a change in its neighbourhood, so tickets that cannot match cost little. If a
 * search was cut off, later passes also give each ticket in turn a deep search.
 * <p>
 * Old tickets that match nobody can hide all others with their key. A ticket behind them also searches among the next
 * newer ones, and gets one deep search out of turn.
 */
public final class TicketPool
{
    /** The work after which a pass ends, and leaves the younger tickets to the next one. */
    public static final long PASS_WORK_MAX = 1_000_000;
    private static final long DEEP_WORK_MAX = 50_000;
    /** The work for one ticket, which its stages share. No rule set may stall the node. */
    private static final long ANCHOR_WORK_MAX = 8_000_000;
    private static final long PRIORITY_MS = 1L << 50;
    /** So many older tickets with an equal key can use up the steps of a quick search. */
    private static final int HIDING_TICKETS = 32;

    private final Consumer<Ticket> onUnlisted = this::onUnlisted;
    private final ArrayDeque<Ticket> spare = new ArrayDeque<>();
    private final TicketOrder byAge = new TicketOrder();
    private final KeyIndex byKey = new KeyIndex();
    private final RetryBudget retries = new RetryBudget();
    private final RuleSet rules;
    private final MatchSearch search;
    private final boolean[] hasStage;
    private int waiting;
    private boolean isChanged;
    private long nextStageMs = Long.MAX_VALUE;
    /** The rank at which an unfinished pass continues. */
    private long resumeRank = Long.MIN_VALUE;
    private boolean hasSearches;
    private boolean hasHiddenTickets;
    private int deepCursor;
    private int deepSearchesLeft;
    private long deepSeed;

    public TicketPool(final RuleSet rules)
    {
        this.rules = rules;
        search = new MatchSearch(rules, byKey);
        hasStage = new boolean[rules.stages()];
    }

    /**
     * Adds a ticket of linked members.
     *
     * @param seatsFree of a running instance, or 0.
     */
    public Ticket add(final Member first, final int seatsFree)
    {
        final Ticket ticket = (spare.isEmpty() ? new Ticket() : spare.pop()).of(first);
        ticket.seatsFree = (short)seatsFree;
        ticket.key = rules.keyOf(ticket);
        ticket.stage = 0;
        ticket.isHidden = false;
        ticket.isSearchedDeeply = false;
        putBack(ticket);
        return ticket;
    }

    /** Lets a ticket of a failed match wait again, with its age. */
    public void putBack(final Ticket ticket)
    {
        final long rank = ticket.createdMs + (ticket.isBackfill() ? rules.algorithm.backfillPriority() * PRIORITY_MS :
            0);
        resumeRank = ticket.phase == TicketPhase.MATCHED ? Math.min(resumeRank, rank) : resumeRank;
        ticket.phase = TicketPhase.WAITING;
        ticket.isChanged = true;
        isChanged = true;
        waiting++;
        if (!ticket.isListed)
        {
            ticket.isListed = true;
            byAge.append(ticket, rank);
            byKey.append(ticket, rules.bucketOf(ticket));
        }
    }

    /** Removes a ticket, waiting or matched. The object is reused. During a pass only matched ones may be removed. */
    public void remove(final Ticket ticket)
    {
        if (ticket.phase == TicketPhase.WAITING)
        {
            waiting--;
            isChanged = true;
        }
        ticket.phase = TicketPhase.REMOVED;
        if (!ticket.isListed)
        {
            spare.push(ticket);
        }
    }

    private void onUnlisted(final Ticket ticket)
    {
        ticket.isListed = false;
        if (ticket.phase == TicketPhase.REMOVED)
        {
            spare.push(ticket);
        }
    }

    public int waiting()
    {
        return waiting;
    }

    /**
     * Makes matches.
     *
     * @param workMax usually {@link #PASS_WORK_MAX}.
     * @param listener receives each match, whose tickets it must later remove or put back. It returns false to end the
     *     pass.
     */
    public void pass(final long nowMs, final long workMax, final Predicate<Lineup> listener)
    {
        update(nowMs);
        final long startWork = search.work();
        if (hasSearches && !searchQuickly(startWork, workMax, listener))
        {
            return;
        }
        if (!hasHiddenTickets || searchPastOlderEquals(startWork, workMax, listener) && searchNewDeeply(listener))
        {
            searchDeeply(listener);
        }
    }

    /** @return false if the pass has ended early. */
    private boolean searchQuickly(final long startWork, final long workMax, final Predicate<Lineup> listener)
    {
        final long fromRank = resumeRank;
        retries.beginPass(byAge.count);
        for (int i = 0; i < byAge.count; i++)
        {
            final Ticket anchor = byAge.tickets[i];
            if (anchor.mustSearch && anchor.phase == TicketPhase.WAITING && byAge.ranks[i] >= fromRank &&
                retries.maySearch(anchor))
            {
                anchor.mustSearch = false;
                final long workBefore = search.work();
                final boolean mayContinue = match(anchor, 0, listener);
                retries.onSearched(anchor, search.work() - workBefore);
                if (!mayContinue || search.work() - startWork > workMax)
                {
                    resumeRank = byAge.ranks[i];
                    return false;
                }
            }
        }
        hasSearches = retries.endPass() || fromRank != Long.MIN_VALUE;
        resumeRank = Long.MIN_VALUE;
        return true;
    }

    /**
     * Follows all quick searches, so that a rare partner has already gone to the oldest tickets.
     *
     * @return false if the pass must end.
     */
    private boolean searchPastOlderEquals(final long startWork, final long workMax, final Predicate<Lineup> listener)
    {
        for (int i = 0; i < byAge.count; i++)
        {
            final Ticket anchor = byAge.tickets[i];
            if (anchor.isHidden && anchor.phase == TicketPhase.WAITING)
            {
                anchor.isHidden = false;
                byKey.skipOlderEquals(true);
                final Lineup match = find(anchor, 0);
                byKey.skipOlderEquals(false);
                if (match != null && !take(match, listener) || search.work() - startWork > workMax)
                {
                    return false;
                }
            }
        }
        return true;
    }

    /**
     * Takes the newest first, because the older ones have already seen each other.
     *
     * @return false if the listener has ended the pass.
     */
    private boolean searchNewDeeply(final Predicate<Lineup> listener)
    {
        final long startWork = search.work();
        int left = byAge.count;
        while (left > 0 && search.work() - startWork < DEEP_WORK_MAX)
        {
            final Ticket anchor = byAge.tickets[--left];
            if (anchor.phase == TicketPhase.WAITING && !anchor.isSearchedDeeply)
            {
                anchor.isSearchedDeeply = true;
                if (byKey.hasOlderEquals(anchor, HIDING_TICKETS) && !match(anchor, ++deepSeed, listener))
                {
                    return false;
                }
            }
        }
        hasHiddenTickets = left > 0;
        return true;
    }

    private void searchDeeply(final Predicate<Lineup> listener)
    {
        final long startWork = search.work();
        deepSearchesLeft = Math.min(deepSearchesLeft, byAge.count);
        boolean mayContinue = true;
        while (mayContinue && deepSearchesLeft > 0 && search.work() - startWork < DEEP_WORK_MAX)
        {
            deepSearchesLeft--;
            deepCursor %= byAge.count;
            final Ticket anchor = byAge.tickets[deepCursor++];
            mayContinue = anchor.phase != TicketPhase.WAITING || match(anchor, ++deepSeed, listener);
        }
    }

    private boolean match(final Ticket anchor, final long seed, final Predicate<Lineup> listener)
    {
        final Lineup match = find(anchor, seed);
        if (match == null)
        {
            if (seed == 0 && search.isCutOff() && byKey.hasOlderEquals(anchor, HIDING_TICKETS))
            {
                anchor.isHidden = true;
                hasHiddenTickets = true;
            }
            return true;
        }
        return take(match, listener);
    }

    private boolean take(final Lineup match, final Predicate<Lineup> listener)
    {
        for (int i = 0; i < match.count(); i++)
        {
            match.ticket(i).phase = TicketPhase.MATCHED;
            byKey.take(match.ticket(i));
        }
        waiting -= match.count();
        isChanged = true;
        return listener.test(match);
    }

    /** The stage of a match is that of one of its tickets. Strict limits are tried first. */
    private Lineup find(final Ticket anchor, final long seed)
    {
        boolean isCutOff = false;
        for (int stage = rules.algorithm.usesOldest() ? anchor.stage : 0; stage <= anchor.stage; stage++)
        {
            if (hasStage[stage])
            {
                final Lineup match = search.find(anchor, stage, seed, ANCHOR_WORK_MAX / (anchor.stage + 1));
                if (match != null)
                {
                    return match;
                }
                isCutOff |= search.isCutOff();
            }
        }
        deepSearchesLeft = isCutOff && seed == 0 ? Integer.MAX_VALUE : deepSearchesLeft;
        return null;
    }

    /** Sorts new tickets in, frees removed ones, and advances the stages. Each pass does this first. */
    public void update(final long nowMs)
    {
        if (!isChanged && nowMs < nextStageMs)
        {
            return;
        }
        for (int i = Math.min(deepCursor, byAge.count) - 1; i >= 0; i--)
        {
            deepCursor -= byAge.tickets[i].phase == TicketPhase.WAITING ? 0 : 1;
        }
        byKey.update();
        byAge.update(onUnlisted);
        nextStageMs = Long.MAX_VALUE;
        Arrays.fill(hasStage, false);
        int highest = 0;
        for (int i = 0; i < byAge.count; i++)
        {
            final Ticket ticket = byAge.tickets[i];
            final short stage = rules.stageAt(nowMs - ticket.createdMs);
            ticket.isChanged |= stage != ticket.stage;
            ticket.stage = stage;
            if (ticket.isChanged)
            {
                ticket.regions = rules.regionsOf(ticket, rules.algorithm.usesOldest() ? rules.stages() - 1 : stage);
            }
            ticket.failedRound = ticket.isChanged ? 0 : ticket.failedRound;
            byKey.setRegions(ticket);
            hasStage[stage] = true;
            highest = Math.max(highest, stage);
            nextStageMs = Math.min(nextStageMs, ticket.createdMs + rules.stageMs(stage + 1));
        }
        byKey.markNeighbours(rules.windowOf(highest), search.visitsMax());
        isChanged = false;
        hasSearches = true;
    }

    /** Returns the match that a waiting ticket would get if only some rules applied, or null. Takes no ticket. */
    public Lineup tryRules(final Ticket ticket, final List<Rule> applied, final long nowMs)
    {
        update(nowMs);
        search.use(applied);
        final Lineup match = find(ticket, 0);
        search.use(rules.rules);
        return match == null ? null : rules.newLineup().copy(match);
    }

    /** Visits the waiting tickets. The visitor may remove them. */
    public void forEach(final Consumer<Ticket> visitor)
    {
        for (int i = 0; i < byAge.count; i++)
        {
            if (byAge.tickets[i].phase == TicketPhase.WAITING)
            {
                visitor.accept(byAge.tickets[i]);
            }
        }
    }
}

package io.muster.match.pool;

import io.muster.match.pool.MatchSearch.Effort;
import io.muster.match.rule.BatchDistance;
import io.muster.match.rule.Rule;
import io.muster.match.rule.RuleSet;
import io.muster.match.ticket.Lineup;
import io.muster.match.ticket.Member;
import io.muster.match.ticket.Ticket;
import io.muster.match.ticket.Ticket.NextSearch;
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
 * A ticket searches once at each stage. After that it searches only if one of the {@link Changes} may give it a match,
 * so tickets that cannot match cost little. A search that ended at a limit is followed once by a wide one, or by a deep
 * one, or by both, each within a budget.
 * <p>
 * Old tickets that match nobody can hide all others with their key. A ticket behind them first searches among the next
 * newer ones.
 */
public final class TicketPool
{
    /** The work after which a pass ends, and leaves the younger tickets to the next one. */
    public static final long PASS_WORK_MAX = 1_000_000;
    /** The work of a pass for wide searches, and as much for deep ones. */
    private static final long LATE_WORK_MAX = 50_000;
    /** The work for one ticket, which its stages share. No rule set may stall the node. */
    private static final long ANCHOR_WORK_MAX = 8_000_000;
    private static final long PRIORITY_MS = 1L << 50;
    /** So many older tickets with an equal key can use up the steps of a quick search. */
    private static final int HIDING_TICKETS = 32;

    private final Consumer<Ticket> onUnlisted = this::onUnlisted;
    private final ArrayDeque<Ticket> spare = new ArrayDeque<>();
    private final TicketOrder byAge = new TicketOrder();
    private final RetryBudget retries = new RetryBudget();
    private final DeepCredit credit = new DeepCredit();
    private final RuleSet rules;
    private final AppliedRules allRules;
    private final KeyIndex byKey;
    private final MatchSearch search;
    private final Changes changes;
    private final boolean usesOldest;
    private final boolean hasPairAges;
    /** True if a match can have more than two players. A wide search is then as dear as a deep search. */
    private final boolean hasTeams;
    private final boolean[] hasStage;
    private int highestStage;
    private int waiting;
    private boolean isChanged;
    private boolean hadNegativeNumbers;
    private long nextStageMs = Long.MAX_VALUE;
    /** The rank at which an unfinished pass continues. */
    private long resumeRank = Long.MIN_VALUE;
    private boolean hasSearches;
    private boolean hasHiddenTickets;
    private boolean hasWideSearches;
    private boolean hasDeepSearches;

    public TicketPool(final RuleSet rules)
    {
        this.rules = rules;
        allRules = new AppliedRules(rules, rules.rules);
        byKey = new KeyIndex(rules.stages());
        search = new MatchSearch(rules, byKey);
        changes = new Changes(rules, byKey, this::probe);
        usesOldest = rules.algorithm.usesOldest();
        hasPairAges = rules.rules.stream().flatMap(Rule::leaves)
            .anyMatch((rule) -> rule.condition() instanceof BatchDistance distance && distance.isByPair());
        hasTeams = rules.playersMax() > 2;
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
        ticket.roles = allRules.roles.of(ticket);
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
        ticket.isHidden = false;
        ticket.openStage = 0;
        ticket.nextSearch = NextSearch.NONE;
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

    /** Returns the number of searches so far. A ticket needs one for each stage that it tries. */
    public long searches()
    {
        return search.searches();
    }

    /** Returns the time before which a pass does nothing, unless a ticket is added or removed. */
    public long idleUntilMs()
    {
        return isChanged || hasSearches || hasHiddenTickets || hasWideSearches && !hasTeams ? Long.MIN_VALUE :
            Math.min(nextStageMs, hasWideSearches || hasDeepSearches ? credit.leftFromMs() : Long.MAX_VALUE);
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
        credit.onTime(nowMs);
        update(nowMs);
        final long startWork = search.work();
        if ((!hasSearches || searchQuickly(startWork, workMax, listener)) &&
            (!hasHiddenTickets || searchPastOlderEquals(startWork, workMax, listener)) &&
            (!hasWideSearches || hasTeams && !credit.isLeft() || searchWidely(listener)) &&
            hasDeepSearches && credit.isLeft())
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
            if (byAge.ranks[i] >= fromRank && byAge.tickets[i].phase == TicketPhase.WAITING)
            {
                final long searchesBefore = search.searches();
                if (!takeTurn(byAge.tickets[i], listener) ||
                    search.searches() != searchesBefore && search.work() - startWork > workMax)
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

    /** @return false if the listener has ended the pass. */
    private boolean takeTurn(final Ticket anchor, final Predicate<Lineup> listener)
    {
        final long promising = changes.promisingStagesOf(anchor);
        if (promising == 0 && anchor.openStage > anchor.stage)
        {
            return true;
        }
        if (!retries.maySearch(anchor))
        {
            reopenIfOnlyItCanSearch(anchor);
            return true;
        }
        final long workBefore = search.work();
        final int lastStage = usesOldest && anchor.isBackfill() ? highestStage : anchor.stage;
        Lineup match = null;
        // The stage of a match is that of one of its tickets. Strict limits are tried first.
        for (int stage = usesOldest ? anchor.stage : 0; match == null && stage <= lastStage; stage++)
        {
            final boolean isOpen = stage >= anchor.openStage;
            if ((isOpen || (promising >>> stage & 1) != 0) &&
                (!isProbedFirst(anchor) || find(anchor, stage, Effort.PROBE, isOpen) != null))
            {
                match = find(anchor, stage, Effort.QUICK, isOpen);
            }
        }
        anchor.openStage = (short)(anchor.stage + 1);
        final boolean mayContinue = match == null || take(match, listener);
        retries.onSearched(anchor, search.work() - workBefore);
        return mayContinue;
    }

    /** A ticket that has failed usually fails again, and a probe for roles shows that without sorting the pool. */
    private boolean isProbedFirst(final Ticket anchor)
    {
        return anchor.openStage > 0 && allRules.roles.count() > 0 && !rules.algorithm.orders().isEmpty() &&
            byAge.count > Candidates.BATCH_MAX;
    }

    /** If the oldest ticket decides the age of a match, a new ticket cannot search in place of an old ticket. */
    private void reopenIfOnlyItCanSearch(final Ticket ticket)
    {
        if (usesOldest && ticket.stage > 0)
        {
            ticket.openStage = (short)Math.min(ticket.openStage, ticket.stage);
        }
    }

    private boolean probe(final Ticket ticket, final int stage)
    {
        return find(ticket, stage, Effort.PROBE, true) != null;
    }

    /** @param isFollowedUp true if a search that fails at a limit is to be followed by a larger one. */
    private Lineup find(final Ticket anchor, final int stage, final Effort effort, final boolean isFollowedUp)
    {
        if (!hasStage[stage] || anchor.regions == 0)
        {
            return null;
        }
        final long workBefore = search.work();
        search.setBatchThorough(credit.isLeft());
        final Lineup match = search.find(allRules, anchor, stage, effort, ANCHOR_WORK_MAX / (highestStage + 1));
        if (effort == Effort.DEEP || effort == Effort.WIDE && hasTeams ||
            match == null && byAge.count <= Candidates.BATCH_MAX && credit.isLeft())
        {
            credit.spend(search.work() - workBefore);
        }
        if (match == null && isFollowedUp && search.next() != NextSearch.NONE)
        {
            anchor.cutStage = (short)(anchor.nextSearch == NextSearch.NONE ? stage : Math.min(stage, anchor.cutStage));
            anchor.nextSearch = anchor.nextSearch.or(search.next());
            anchor.isHidden |= search.next() == NextSearch.WIDE && byKey.hasOlderEquals(anchor, HIDING_TICKETS);
            hasHiddenTickets |= anchor.isHidden;
            hasWideSearches |= search.next() == NextSearch.WIDE;
            hasDeepSearches |= search.next() == NextSearch.DEEP;
        }
        return match;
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
                search.candidates.skipOlderEquals(true);
                final Lineup match = findAgain(anchor, Effort.QUICK);
                search.candidates.skipOlderEquals(false);
                if (match != null && !take(match, listener) || search.work() - startWork > workMax)
                {
                    return false;
                }
            }
        }
        hasHiddenTickets = false;
        return true;
    }

    /**
     * Takes the oldest ticket, so that each gets its turn. Then it takes the newest first, because the older ones have
     * already seen each other.
     *
     * @return false if the listener has ended the pass.
     */
    private boolean searchWidely(final Predicate<Lineup> listener)
    {
        int oldest = 0;
        while (oldest < byAge.count && !awaits(byAge.tickets[oldest], NextSearch.WIDE))
        {
            oldest++;
        }
        if (oldest < byAge.count && !searchAgain(byAge.tickets[oldest], Effort.WIDE, listener))
        {
            return false;
        }
        final long startWork = search.work();
        int newest = byAge.count - 1;
        for (; newest > oldest; newest--)
        {
            if (awaits(byAge.tickets[newest], NextSearch.WIDE))
            {
                if (search.work() - startWork >= LATE_WORK_MAX)
                {
                    return true;
                }
                if (!searchAgain(byAge.tickets[newest], Effort.WIDE, listener))
                {
                    return false;
                }
            }
        }
        hasWideSearches = false;
        return true;
    }

    private void searchDeeply(final Predicate<Lineup> listener)
    {
        final long startWork = search.work();
        for (int i = 0; i < byAge.count; i++)
        {
            if (awaits(byAge.tickets[i], NextSearch.DEEP) && (!credit.isLeft() ||
                search.work() - startWork >= LATE_WORK_MAX || !searchAgain(byAge.tickets[i], Effort.DEEP, listener)))
            {
                return;
            }
        }
        hasDeepSearches = false;
    }

    private static boolean awaits(final Ticket ticket, final NextSearch next)
    {
        return ticket.nextSearch == next && ticket.phase == TicketPhase.WAITING;
    }

    private boolean searchAgain(final Ticket anchor, final Effort effort, final Predicate<Lineup> listener)
    {
        final Lineup match = findAgain(anchor, effort);
        return match == null || take(match, listener);
    }

    /** Searches the stages from the first at which a search was cut off. */
    private Lineup findAgain(final Ticket anchor, final Effort effort)
    {
        final int firstStage = Math.max(anchor.cutStage, usesOldest ? anchor.stage : 0);
        anchor.nextSearch = effort == Effort.QUICK ? anchor.nextSearch : NextSearch.NONE;
        Lineup match = null;
        for (int stage = firstStage; match == null && stage <= (usesOldest ? highestStage : anchor.stage); stage++)
        {
            match = find(anchor, stage, effort, effort != Effort.QUICK);
        }
        return match;
    }

    private boolean take(final Lineup match, final Predicate<Lineup> listener)
    {
        for (int i = 0; i < match.count(); i++)
        {
            match.ticket(i).phase = TicketPhase.MATCHED;
            byKey.bits.take(match.ticket(i).index);
        }
        waiting -= match.count();
        isChanged = true;
        changes.onMatch();
        return listener.test(match);
    }

    /** Sorts new tickets in, frees removed ones, and advances the stages. Each pass does this first. */
    public void update(final long nowMs)
    {
        if (!isChanged && nowMs < nextStageMs)
        {
            return;
        }
        byKey.order.update((ticket) -> {});
        byAge.update(onUnlisted);
        nextStageMs = Long.MAX_VALUE;
        highestStage = 0;
        Arrays.fill(hasStage, false);
        search.supply.clear();
        // With the first negative number, a sum that was too high can fall again.
        final boolean areAllChanged = hadNegativeNumbers != rules.reader.hasNegativeNumbers();
        hadNegativeNumbers = rules.reader.hasNegativeNumbers();
        boolean hasBackfill = false;
        for (int i = 0; i < byAge.count; i++)
        {
            final Ticket ticket = byAge.tickets[i];
            final short stage = rules.stageAt(nowMs - ticket.createdMs);
            ticket.isChanged |= stage != ticket.stage || areAllChanged;
            if (ticket.isChanged)
            {
                advance(ticket, stage);
            }
            if (ticket.roles != 0 && ticket.regions != 0)
            {
                search.supply.onTicket(allRules.roles, ticket);
            }
            hasStage[stage] = true;
            hasBackfill |= ticket.isBackfill();
            highestStage = Math.max(highestStage, stage);
            nextStageMs = Math.min(nextStageMs, ticket.createdMs + rules.stageMs(stage + 1));
        }
        if (hasBackfill || usesOldest && resumeRank != Long.MIN_VALUE)
        {
            reopenNearChanges();
        }
        byKey.update();
        changes.update(rules.windowOf(highestStage));
        isChanged = false;
    }

    /** Gives a changed ticket its stage and its regions. It has none if the rules already refuse it alone. */
    private void advance(final Ticket ticket, final short stage)
    {
        ticket.stage = stage;
        ticket.openStage = hasPairAges ? 0 : (short)Math.min(ticket.openStage, stage);
        ticket.failedRound = 0;
        final int lastStage = usesOldest ? rules.stages() - 1 : stage;
        boolean mayPlay = ticket.isBackfill();
        for (int tried = usesOldest ? stage : 0; !mayPlay && tried <= lastStage; tried++)
        {
            mayPlay = allRules.mayPlay(ticket, tried);
        }
        ticket.regions = mayPlay ? rules.regionsOf(ticket, lastStage) : 0;
        ticket.firstRegions = !mayPlay || lastStage == 0 ? ticket.regions : rules.regionsOf(ticket, 0);
        credit.onChange();
        hasSearches = true;
    }

    /**
     * Lets the tickets near a changed one search again that no probe speaks for. These are running instances, which are
     * nobody's partner, and old tickets whose turn in an unfinished pass is over.
     */
    private void reopenNearChanges()
    {
        final TicketOrder order = byKey.order;
        final double window = rules.windowOf(highestStage);
        for (int direction = -1; direction <= 1; direction += 2)
        {
            int changed = -1;
            for (int i = direction > 0 ? 0 : order.count - 1; i >= 0 && i < order.count; i += direction)
            {
                final Ticket ticket = order.tickets[i];
                if (changed >= 0 && byKey.isNear(changed, i, window))
                {
                    ticket.openStage = ticket.isBackfill() ? 0 : ticket.openStage;
                    if (ticket.createdMs <= resumeRank)
                    {
                        reopenIfOnlyItCanSearch(ticket);
                    }
                }
                changed = ticket.isChanged && ticket.regions != 0 && !ticket.isBackfill() ? i : changed;
            }
        }
    }

    /** Returns the match that a waiting ticket would get if only some rules applied, or null. Takes no ticket. */
    public Lineup tryRules(final Ticket ticket, final List<Rule> applied, final long nowMs)
    {
        update(nowMs);
        final AppliedRules some = applied == rules.rules ? allRules : new AppliedRules(rules, applied);
        search.setBatchThorough(true);
        for (int stage = usesOldest ? ticket.stage : 0; stage <= (usesOldest ? highestStage : ticket.stage); stage++)
        {
            final Lineup match = !hasStage[stage] ? null :
                search.find(some, ticket, stage, Effort.QUICK, ANCHOR_WORK_MAX / (highestStage + 1));
            if (match != null)
            {
                return rules.newLineup().copy(match);
            }
        }
        return null;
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

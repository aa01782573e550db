package io.muster.match.pool;

import io.muster.match.rule.MatchShape;
import io.muster.match.rule.RuleSet;
import io.muster.match.ticket.Lineup;
import io.muster.match.ticket.Ticket;
import io.muster.match.ticket.Ticket.NextSearch;

import java.util.function.Predicate;

/**
 * Searches the fullest match that contains one ticket, the anchor. It adds candidates to teams depth first, and
 * abandons a lineup as soon as a rule can no longer hold.
 * <p>
 * The search is exhaustive in pools of up to eight tickets. In larger ones its {@link Effort} limits the steps. If the
 * rules have roles and the preferred order of the candidates gives no match, it tries each region again with the scarce
 * roles first.
 */
final class MatchSearch
{
    /** The limits of a search. */
    enum Effort
    {
        /** As {@code QUICK}, but any match will do, and it may be younger than the stage. */
        PROBE,
        /** Sees only the best candidates. */
        QUICK,
        /** Has a step for each ticket of the pool. */
        WIDE,
        /** Has many more steps, and restarts with shuffled candidates. */
        DEEP
    }

    private static final int EXHAUSTIVE_TICKETS_MAX = 8;
    private static final int EXHAUSTIVE_STEPS = 1_000_000;
    private static final int BATCH_STEPS = 4_000;
    private static final int STEPS_PER_PLAYER = 16;
    /** The steps for each player before a search turns to the scarce roles. */
    private static final int PREFERRED_STEPS_PER_PLAYER = 4;
    /** Candidates that count as one step if their size, region or roles exclude them without a test of the rules. */
    private static final int SKIPS_PER_STEP = 4;
    private static final int SINGLES_PER_PLAYER = 2;
    private static final int DEEP_SINGLES_PER_PLAYER = 16;
    private static final int RESTARTS = 4;
    private static final int REPAIRS_MAX = 4;

    final RoleSupply supply = new RoleSupply();
    final Candidates candidates;
    private final Predicate<Lineup> isMatch = this::isMatch;
    private final Predicate<Lineup> mayBecomeMatch = (partial) -> this.rules.mayHold(partial, this.stage);
    private final RuleSet ruleSet;
    private final MatchShape shape;
    private final KeyIndex index;
    private final TeamBalancer balancer;
    private final Lineup lineup;
    private final Lineup trial;
    private final Lineup best;
    private final int capacity;
    private final int visitsMax;
    private AppliedRules rules;
    private Ticket anchor;
    private Effort effort;
    private int stage;
    private int playersMax;
    private long skipsLeft;
    private int repairsLeft;
    private long work;
    private long workEnd;
    private long searches;
    private boolean isBatchThorough = true;
    private boolean hasBrokenRule;
    private NextSearch next;

    MatchSearch(final RuleSet ruleSet, final KeyIndex index)
    {
        this.ruleSet = ruleSet;
        this.index = index;
        shape = ruleSet.shape;
        candidates = new Candidates(ruleSet, index);
        balancer = new TeamBalancer(ruleSet);
        lineup = ruleSet.newLineup();
        trial = ruleSet.newLineup();
        best = ruleSet.newLineup();
        capacity = ruleSet.playersMax();
        visitsMax = Candidates.BATCH_MAX + STEPS_PER_PLAYER * capacity;
    }

    /** Returns a measure of all work so far, which unlike time is the same in every run. */
    long work()
    {
        return work + candidates.work();
    }

    long searches()
    {
        return searches;
    }

    /** Returns the search that may find what the last one has missed at its limits. */
    NextSearch next()
    {
        return next;
    }

    /** Sets whether a quick search in a pool of one batch has the steps of a deep one. */
    void setBatchThorough(final boolean isThorough)
    {
        isBatchThorough = isThorough;
    }

    /**
     * Searches with the limits of a stage.
     *
     * @return the match, valid until the next search, or null.
     */
    Lineup find(final AppliedRules applied, final Ticket newAnchor, final int newStage, final Effort newEffort,
        final long workMax)
    {
        rules = applied;
        anchor = newAnchor;
        stage = newStage;
        effort = newEffort;
        workEnd = work() + workMax;
        searches++;
        next = NextSearch.NONE;
        best.clear();
        playersMax = Math.min(shape.playersMax(stage), anchor.isBackfill() ? anchor.players + anchor.seatsFree :
            Integer.MAX_VALUE);
        candidates.prepare(rules, anchor, stage, keepsOrder());
        final int regions = candidates.suppliedRegions();
        if (regions != 0)
        {
            searchIn(regions);
        }
        if (best.count() == 0)
        {
            return null;
        }
        if (effort != Effort.PROBE)
        {
            balancer.balance(best, rules.roles, ruleSet.stageOf(best), isMatch, false);
        }
        return best;
    }

    /** A probe for roles asks only whether there is a match, and the nearest keys give one soonest. */
    private boolean keepsOrder()
    {
        return effort != Effort.PROBE || rules.roles.count() == 0;
    }

    private void searchIn(final int regions)
    {
        final int tickets = index.order.count;
        final long steps = stepsFor(tickets);
        final boolean usesRoles = rules.roles.count() > 0 && tickets > EXHAUSTIVE_TICKETS_MAX;
        final boolean isBrief =
            usesRoles && effort != Effort.DEEP && (ruleSet.algorithm.orders().isEmpty() || !keepsOrder());
        final boolean testsPairs = playersMax > 2 && rules.canTestPairs(anchor);
        candidates.testPairs(testsPairs && !isBrief);
        beginCandidates(regions);
        run(regions, isBrief ? PREFERRED_STEPS_PER_PLAYER * capacity : steps);
        for (int restart = 1; effort == Effort.DEEP && restart <= RESTARTS && best.count() == 0 && skipsLeft <= 0;
            restart++)
        {
            candidates.shuffle(searches * RESTARTS + restart);
            run(regions, steps);
        }
        next = limitOfRun(Integer.bitCount(regions) > 1 && regions != TicketBits.ANY);
        if (usesRoles && next != NextSearch.NONE)
        {
            candidates.testPairs(testsPairs);
            next = NextSearch.NONE;
            for (int left = regions; left != 0 && !isFound(); )
            {
                final int region = regions == TicketBits.ANY ? regions : left & -left;
                left &= ~region;
                beginCandidates(region);
                supply.putScarceFirst(rules.roles, candidates, stage);
                run(region, steps);
                next = next.or(limitOfRun(false));
            }
        }
    }

    private long stepsFor(final int tickets)
    {
        if (tickets <= EXHAUSTIVE_TICKETS_MAX)
        {
            return EXHAUSTIVE_STEPS;
        }
        final boolean isThorough = effort == Effort.DEEP || tickets <= Candidates.BATCH_MAX && isBatchThorough;
        return visitsMax + (isThorough ? BATCH_STEPS : 0) + (seesAll() ? (long)tickets * lineup.teamCount() : 0);
    }

    private boolean seesAll()
    {
        return effort == Effort.WIDE || effort == Effort.DEEP;
    }

    private void beginCandidates(final int regions)
    {
        final int singlesMax = capacity * (effort == Effort.DEEP ? DEEP_SINGLES_PER_PLAYER : SINGLES_PER_PLAYER);
        candidates.begin(regions, seesAll() ? Integer.MAX_VALUE : visitsMax,
            index.order.count <= EXHAUSTIVE_TICKETS_MAX ? Integer.MAX_VALUE : singlesMax);
        supply.assumePlenty();
        hasBrokenRule = false;
    }

    private void run(final int regions, final long steps)
    {
        skipsLeft = steps * SKIPS_PER_STEP;
        repairsLeft = REPAIRS_MAX;
        lineup.clear();
        place(anchor, 0, regions);
    }

    /** Players of one role in one region are alike, so more are needed only if another rule tells them apart. */
    private NextSearch limitOfRun(final boolean hasSeveralRegions)
    {
        if (skipsLeft > 0 && !candidates.isCutOff() &&
            !(candidates.hasSkippedRole() && (hasBrokenRule || hasSeveralRegions)))
        {
            return NextSearch.NONE;
        }
        return effort == Effort.DEEP ? NextSearch.GIVEN_UP :
            effort == Effort.WIDE || candidates.isExhausted() ? NextSearch.DEEP : NextSearch.WIDE;
    }

    /** Tries a ticket in each team, with the candidates from a position on that have one of some regions. */
    private void place(final Ticket ticket, final int position, final int regions)
    {
        final int teams = ticket.isBackfill() ? 1 : lineup.teamCount();
        final int first = teams == 1 ? 0 : neediestTeam();
        boolean isEmptyTried = false;
        for (int i = 0; i < teams && !isDone(); i++)
        {
            final int team = first + i < teams ? first + i : first + i - teams;
            final boolean isEmpty = lineup.size(team) == 0 && ruleSet.algorithm.areTeamsAlike();
            if (ticket.isBackfill() || lineup.size(team) + ticket.players <= shape.sizeMax(team, stage) &&
                !(isEmpty && isEmptyTried))
            {
                isEmptyTried |= isEmpty;
                lineup.add(ticket, team);
                if (mayExtend(position))
                {
                    extend(position, regions);
                }
                lineup.removeLast();
            }
        }
    }

    private boolean mayExtend(final int position)
    {
        if (!supply.mayComplete(rules.roles, lineup, stage, position))
        {
            skip();
            return false;
        }
        skipsLeft = work() < workEnd ? skipsLeft - SKIPS_PER_STEP : 0;
        work += lineup.players();
        final boolean mayHold = playersMax <= 2 || rules.mayHold(lineup, stage);
        hasBrokenRule |= !mayHold;
        return mayHold;
    }

    private void skip()
    {
        skipsLeft--;
        work++;
    }

    /** Teams below their minimum come first, then the one with most free seats. */
    private int neediestTeam()
    {
        int neediest = 0;
        int highest = Integer.MIN_VALUE;
        for (int team = 0; team < lineup.teamCount(); team++)
        {
            final int need = shape.sizeMax(team, stage) - lineup.size(team) +
                (lineup.size(team) < shape.sizeMin(team, stage) ? MatchShape.PLAYERS_MAX : 0);
            neediest = need > highest ? team : neediest;
            highest = Math.max(highest, need);
        }
        return neediest;
    }

    private void extend(final int position, final int regions)
    {
        final int missing = shape.missing(lineup, stage);
        final int free = playersMax - lineup.players();
        for (int i = position; free > 0 && missing <= free && !isDone() &&
            candidates.havePlayers(i, Math.max(Math.max(1, missing), best.players() + 1 - lineup.players())) &&
            (i == position || !supply.isCounted() || supply.mayComplete(rules.roles, lineup, stage, i)); i++)
        {
            final Ticket candidate = candidates.get(i);
            final int common = !rules.areAll ? regions :
                regions & (stage == 0 ? candidate.firstRegions : candidate.regions);
            if (candidate.players <= free && common != 0 && !isBlocked(candidate))
            {
                place(candidate, i + 1, common);
            }
            else
            {
                skip();
            }
        }
        if (missing == 0 && lineup.players() > best.players())
        {
            consider();
        }
    }

    private boolean isBlocked(final Ticket candidate)
    {
        for (int i = 0; i < lineup.count(); i++)
        {
            if (candidate.conflictsWith(lineup.ticket(i)))
            {
                hasBrokenRule = true;
                return true;
            }
        }
        return false;
    }

    /** Backtracking reaches the teams of early tickets late, so the first failed lineups are also tried balanced. */
    private void consider()
    {
        if (isMatch(lineup))
        {
            best.copy(lineup);
            return;
        }
        hasBrokenRule = true;
        if (supply.isCounted() && !seesAll() && index.order.count > Candidates.BATCH_MAX)
        {
            // Further steps vary only the last players of the surplus role, which rarely repairs a lineup. Each new
            // player of that role would spend all its steps on the same scarce players.
            skipsLeft -= (long)lineup.players() * SKIPS_PER_STEP;
        }
        if (lineup.count() > 2 && repairsLeft-- > 0)
        {
            balancer.balance(trial.copy(lineup), rules.roles, stage, mayBecomeMatch, true);
            if (isMatch(trial))
            {
                best.copy(trial);
            }
        }
    }

    private boolean isDone()
    {
        return skipsLeft <= 0 || isFound();
    }

    private boolean isFound()
    {
        return best.players() == playersMax || effort == Effort.PROBE && best.count() > 0;
    }

    private boolean isMatch(final Lineup complete)
    {
        final int actual = ruleSet.stageOf(complete);
        return rules.hold(complete, effort == Effort.PROBE ? Math.max(actual, stage) : actual);
    }
}

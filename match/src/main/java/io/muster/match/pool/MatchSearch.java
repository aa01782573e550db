package io.muster.match.pool;

import io.muster.match.rule.MatchShape;
import io.muster.match.rule.Rule;
import io.muster.match.rule.RuleSet;
import io.muster.match.ticket.Lineup;
import io.muster.match.ticket.Ticket;

import java.util.List;
import java.util.function.Predicate;

/**
 * Searches the fullest match that contains one ticket, the anchor. It adds candidates to teams depth first, and
 * abandons a lineup as soon as a rule can no longer hold.
 * <p>
 * The search is exhaustive in pools of up to eight tickets. In larger ones its steps are limited. A quick search sees
 * only nearby tickets. A deep one sees all, and restarts with shuffled candidates.
 */
final class MatchSearch
{
    private static final int EXHAUSTIVE_TICKETS_MAX = 8;
    private static final int EXHAUSTIVE_STEPS = 1_000_000;
    private static final int BATCH_STEPS = 4_000;
    private static final int STEPS_PER_PLAYER = 16;
    private static final int RESTARTS = 4;
    private static final int REPAIRS_MAX = 4;

    private final Predicate<Lineup> isMatch = this::isMatch;
    private final Predicate<Lineup> mayBecomeMatch = this::mayBecomeMatch;
    private final RuleSet ruleSet;
    private final MatchShape shape;
    private final KeyIndex index;
    private final Candidates candidates;
    private final TeamBalancer balancer;
    private final Lineup lineup;
    private final Lineup trial;
    private final Lineup best;
    private final int visitsMax;
    private List<Rule> rules;
    private int stage;
    private int playersMax;
    private int stepsLeft;
    private int repairsLeft;
    private long work;
    private long workEnd;
    private boolean isCutOff;

    MatchSearch(final RuleSet ruleSet, final KeyIndex index)
    {
        this.ruleSet = ruleSet;
        this.index = index;
        shape = ruleSet.shape;
        rules = ruleSet.rules;
        candidates = new Candidates(ruleSet, index);
        balancer = new TeamBalancer(ruleSet);
        lineup = ruleSet.newLineup();
        trial = ruleSet.newLineup();
        best = ruleSet.newLineup();
        visitsMax = Candidates.BATCH_MAX + STEPS_PER_PLAYER * ruleSet.playersMax();
    }

    /** Returns the number of neighbours that a quick search sees. */
    int visitsMax()
    {
        return visitsMax;
    }

    /** Returns a measure of all work so far, which unlike time is the same in every run. */
    long work()
    {
        return work + candidates.visits();
    }

    /** True if the last search ended at a limit, so that a deep one may find more. */
    boolean isCutOff()
    {
        return isCutOff;
    }

    /** Applies other rules from now on, for explanations. */
    void use(final List<Rule> newRules)
    {
        rules = newRules;
    }

    /**
     * Searches with the limits of a stage.
     *
     * @param deepSeed 0 for a quick search.
     * @return the match, valid until the next search, or null.
     */
    Lineup find(final Ticket anchor, final int newStage, final long deepSeed, final long workMax)
    {
        stage = newStage;
        workEnd = work + workMax;
        best.clear();
        playersMax = Math.min(shape.playersMax(stage), anchor.isBackfill() ? anchor.players + anchor.seatsFree :
            Integer.MAX_VALUE);
        candidates.begin(anchor, stage, deepSeed == 0 ? visitsMax : Integer.MAX_VALUE, rules == ruleSet.rules);
        for (int run = 0; run == 0 || deepSeed != 0 && run <= RESTARTS && best.count() == 0 && stepsLeft <= 0; run++)
        {
            if (run > 0)
            {
                candidates.shuffle(deepSeed * RESTARTS + run);
            }
            stepsLeft = stepsFor(index.order.count, deepSeed != 0);
            repairsLeft = REPAIRS_MAX;
            lineup.clear();
            place(anchor, 0);
        }
        isCutOff = stepsLeft <= 0 || candidates.isCutOff();
        if (best.count() == 0)
        {
            return null;
        }
        balancer.balance(best, isMatch, false);
        return best;
    }

    private int stepsFor(final int tickets, final boolean isDeep)
    {
        if (tickets <= Candidates.BATCH_MAX)
        {
            return tickets <= EXHAUSTIVE_TICKETS_MAX ? EXHAUSTIVE_STEPS : visitsMax + BATCH_STEPS;
        }
        return isDeep ? visitsMax + BATCH_STEPS + tickets * lineup.teamCount() : visitsMax;
    }

    /** Tries a ticket in each team, with the candidates from a position on. */
    private void place(final Ticket ticket, final int position)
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
                stepsLeft = work < workEnd ? stepsLeft - 1 : 0;
                lineup.add(ticket, team);
                work += lineup.players();
                if (playersMax <= 2 || mayBecomeMatch(lineup))
                {
                    extend(position);
                }
                lineup.removeLast();
            }
        }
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

    private void extend(final int position)
    {
        final int missing = shape.missing(lineup, stage);
        final int free = playersMax - lineup.players();
        for (int i = position; free > 0 && missing <= free && !isDone() &&
            candidates.havePlayers(i, Math.max(Math.max(1, missing), best.players() + 1 - lineup.players())); i++)
        {
            final Ticket candidate = candidates.get(i);
            if (candidate.players <= free && !isBlocked(candidate))
            {
                place(candidate, i + 1);
            }
            else
            {
                stepsLeft--;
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
        }
        else if (lineup.count() > 2 && repairsLeft-- > 0)
        {
            balancer.balance(trial.copy(lineup), mayBecomeMatch, true);
            if (isMatch(trial))
            {
                best.copy(trial);
            }
        }
    }

    private boolean isDone()
    {
        return stepsLeft <= 0 || best.players() == playersMax;
    }

    private boolean mayBecomeMatch(final Lineup partial)
    {
        return test(partial, stage, false);
    }

    private boolean isMatch(final Lineup complete)
    {
        final int actual = ruleSet.stageOf(complete);
        return shape.fits(complete, actual) && test(complete, actual, true);
    }

    private boolean test(final Lineup tested, final int testedStage, final boolean isComplete)
    {
        for (int i = 0; i < rules.size(); i++)
        {
            if (!rules.get(i).test(tested, testedStage, isComplete))
            {
                return false;
            }
        }
        return true;
    }
}

package io.muster.match.pool;

import io.muster.match.rule.Rule;
import io.muster.match.rule.RuleSet;
import io.muster.match.ticket.Lineup;
import io.muster.match.ticket.Ticket;

import java.util.List;
import java.util.stream.IntStream;

/** The rules that a search applies: all of a rule set, or some of them for an explanation. */
final class AppliedRules
{
    /** With more teams that differ, a test of each placement of two tickets costs more than it saves. */
    private static final int DIFFERENT_TEAMS_MAX = 3;
    private static final int[] ANY_SUPPLY = IntStream.generate(() -> Roles.PLENTY).limit(Roles.SUPPLY_LENGTH).toArray();

    final Roles roles;
    /** True if all rules apply, so that the keys and regions of tickets may exclude them. */
    final boolean areAll;
    private final RuleSet ruleSet;
    private final Rule[] rules;
    private final Rule[] besidesRoles;
    private final Lineup scratch;
    private final int teams;

    AppliedRules(final RuleSet ruleSet, final List<Rule> applied)
    {
        this.ruleSet = ruleSet;
        areAll = applied == ruleSet.rules;
        roles = new Roles(ruleSet, areAll ? applied : List.of());
        rules = applied.toArray(Rule[]::new);
        besidesRoles = applied.stream().filter((rule) -> !roles.replaces(rule)).toArray(Rule[]::new);
        scratch = ruleSet.newLineup();
        teams = ruleSet.shape.teams().size();
    }

    /** True if a lineup is a match under the limits of a stage. */
    boolean hold(final Lineup complete, final int stage)
    {
        return ruleSet.shape.fits(complete, stage) && test(rules, complete, stage, true);
    }

    /** Returns false if no further players can make a lineup a match. Its roles are not tested. */
    boolean mayHold(final Lineup partial, final int stage)
    {
        return test(besidesRoles, partial, stage, false);
    }

    /** Moves a broken rule to the front, because the next lineup of a search usually breaks the same rule. */
    private static boolean test(final Rule[] tested, final Lineup lineup, final int stage, final boolean isComplete)
    {
        for (int i = 0; i < tested.length; i++)
        {
            final Rule rule = tested[i];
            if (!rule.test(lineup, stage, isComplete))
            {
                tested[i] = tested[0];
                tested[0] = rule;
                return false;
            }
        }
        return true;
    }

    /** Returns false if a ticket alone already breaks a rule in each team, such as a party with too many of a role. */
    boolean mayPlay(final Ticket ticket, final int stage)
    {
        scratch.clear();
        return mayJoin(ticket, stage, ruleSet.algorithm.areTeamsAlike() ? 1 : teams);
    }

    /** True if {@link #mayMeet} can test the partners of an anchor. */
    boolean canTestPairs(final Ticket anchor)
    {
        return !anchor.isBackfill() && (ruleSet.algorithm.areTeamsAlike() || teams <= DIFFERENT_TEAMS_MAX);
    }

    /** Returns false if two tickets cannot be in one match. */
    boolean mayMeet(final Ticket anchor, final Ticket other, final int stage)
    {
        final boolean areAlike = ruleSet.algorithm.areTeamsAlike();
        for (int team = 0; team < (areAlike ? 1 : teams); team++)
        {
            scratch.clear();
            if (hasRoom(anchor, team, stage))
            {
                scratch.add(anchor, team);
                if (mayJoin(other, stage, areAlike ? Math.min(2, teams) : teams))
                {
                    return !other.conflictsWith(anchor);
                }
            }
        }
        return false;
    }

    /** Tries the first teams, the last of them first: two tickets fit more often as opponents. */
    private boolean mayJoin(final Ticket ticket, final int stage, final int triedTeams)
    {
        for (int team = triedTeams - 1; team >= 0; team--)
        {
            if (hasRoom(ticket, team, stage))
            {
                scratch.add(ticket, team);
                if (roles.mayComplete(scratch, stage, ANY_SUPPLY, 0) && mayHold(scratch, stage))
                {
                    return true;
                }
                scratch.removeLast();
            }
        }
        return false;
    }

    private boolean hasRoom(final Ticket ticket, final int team, final int stage)
    {
        return scratch.size(team) + ticket.players <= ruleSet.shape.sizeMax(team, stage);
    }
}

package io.muster.match.pool;

import io.muster.match.rule.CollectionCount;
import io.muster.match.rule.Compound;
import io.muster.match.rule.MatchShape;
import io.muster.match.rule.Quota;
import io.muster.match.rule.Rule;
import io.muster.match.rule.RuleSet;
import io.muster.match.ticket.Lineup;
import io.muster.match.ticket.Member;
import io.muster.match.ticket.Ticket;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The roles of a rule set: the strings whose players its {@link Quota quotas} count. A search counts them here instead
 * of testing their rules, which is quicker and shows much earlier that a lineup cannot be completed.
 * <p>
 * The roles of a ticket or a team are a long with one byte for each role, and one for the players without any.
 */
final class Roles
{
    /** Further roles are left to their rules. */
    static final int MAX = 7;
    /** The index of the players without a role. */
    static final int OTHERS = MAX;
    /** The index of the roles that players have beyond their first. It is only in a supply. */
    static final int EXTRA = MAX + 1;
    /** The length of a supply, which has the number of players that a lineup can still get for each index. */
    static final int SUPPLY_LENGTH = EXTRA + 1;
    static final int PLENTY = 1 << 20;

    private final List<Quota> roles = new ArrayList<>();
    private final List<Rule> counted = new ArrayList<>();
    private final MatchShape shape;
    private final int teams;
    /** By stage, at {@code team * MAX + role}. The whole match follows the last team. */
    private final int[][] mins;
    private final int[][] maxes;
    private final long[] byTeam;
    private final int[] lacking = new int[MAX];

    Roles(final RuleSet ruleSet, final List<Rule> rules)
    {
        shape = ruleSet.shape;
        teams = shape.teams().size();
        byTeam = new long[teams];
        mins = new int[ruleSet.stages()][(teams + 1) * MAX];
        maxes = new int[ruleSet.stages()][(teams + 1) * MAX];
        Arrays.stream(maxes).forEach((limits) -> Arrays.fill(limits, MatchShape.PLAYERS_MAX));
        rules.stream().filter((rule) -> add(rule, (stage) -> true)).forEach(counted::add);
    }

    /** @return true if nothing else is left of the rule. */
    private boolean add(final Rule rule, final IntPredicate isOuterEnabled)
    {
        final IntPredicate isEnabled = isOuterEnabled.and(rule::isEnabled);
        if (rule.condition() instanceof Compound compound && compound.connective() == Compound.Connective.AND)
        {
            return compound.parts().stream().map((part) -> add(part, isEnabled)).reduce(true, Boolean::logicalAnd);
        }
        final Quota quota = rule.condition() instanceof CollectionCount count ? count.quota() : null;
        if (quota == null || !quota.isByTeam() && quota.teams().length != teams)
        {
            return false;
        }
        final int role = (int)roles.stream().takeWhile((known) -> !known.isOfSameRole(quota)).count();
        if (role == MAX)
        {
            return false;
        }
        if (role == roles.size())
        {
            roles.add(quota);
        }
        IntStream.range(0, mins.length).filter(isEnabled).forEach((stage) -> limit(quota, role, stage));
        return true;
    }

    private void limit(final Quota quota, final int role, final int stage)
    {
        for (final int team : quota.isByTeam() ? quota.teams() : new int[]{ teams })
        {
            final int at = team * MAX + role;
            mins[stage][at] = (int)Math.min(PLENTY, Math.max(mins[stage][at], Math.ceil(quota.min().at(stage))));
            maxes[stage][at] = (int)Math.min(maxes[stage][at], Math.floor(quota.max().at(stage)));
        }
    }

    int count()
    {
        return roles.size();
    }

    /** True if {@link #mayComplete} makes the test of a rule on an incomplete lineup unnecessary. */
    boolean replaces(final Rule rule)
    {
        return counted.contains(rule);
    }

    long of(final Ticket ticket)
    {
        long sum = 0;
        for (Member member = ticket.first; member != null && !roles.isEmpty(); member = member.next)
        {
            sum += of(member);
        }
        return sum;
    }

    private long of(final Member member)
    {
        long own = 0;
        for (int role = 0; role < roles.size(); role++)
        {
            own += roles.get(role).counts(member) ? 1L << role * Byte.SIZE : 0;
        }
        return own == 0 ? 1L << OTHERS * Byte.SIZE : own;
    }

    /** Returns the players that have a role, or {@link #OTHERS}. */
    static int playersOf(final long counts, final int role)
    {
        return (int)(counts >>> role * Byte.SIZE) & 0xFF;
    }

    /** Returns the number of roles that the players of a ticket have beyond their first. */
    int extraOf(final Ticket ticket)
    {
        int sum = playersOf(ticket.roles, OTHERS);
        for (int role = 0; role < roles.size(); role++)
        {
            sum += playersOf(ticket.roles, role);
        }
        return sum - ticket.players;
    }

    /** Returns the players of a role that any match needs. */
    int demand(final int role, final int stage)
    {
        int sum = 0;
        for (int team = 0; team < teams; team++)
        {
            sum += mins[stage][team * MAX + role];
        }
        return Math.max(sum, mins[stage][teams * MAX + role]);
    }

    /**
     * Returns false if no further players can give a lineup its roles.
     *
     * @param supplies has the players that are left, from an offset on.
     */
    boolean mayComplete(final Lineup lineup, final int stage, final int[] supplies, final int offset)
    {
        if (roles.isEmpty())
        {
            return true;
        }
        countTeams(lineup);
        final int[] min = mins[stage];
        final int[] max = maxes[stage];
        final int count = roles.size();
        Arrays.fill(lacking, 0, count, 0);
        long all = 0;
        int allFree = 0;
        int extra = 0;
        int others = 0;
        for (int team = 0; team < teams; team++)
        {
            final int free = shape.sizeMax(team, stage) - lineup.size(team);
            int missing = 0;
            int room = 0;
            for (int role = 0, at = team * MAX; role < count; role++, at++)
            {
                final int players = playersOf(byTeam[team], role);
                final int lack = Math.max(0, min[at] - players);
                if (players > max[at] || lack > free)
                {
                    return false;
                }
                lacking[role] += lack;
                missing += lack;
                room += max[at] - players;
            }
            // More missing roles than seats need players with several. Seats beyond all maxima need those with none.
            extra += Math.max(0, missing - free);
            others += lineup.isBackfill() ? 0 : Math.max(0, shape.sizeMin(team, stage) - lineup.size(team) - room);
            all += byTeam[team];
            allFree += free;
        }
        int allMissing = 0;
        for (int role = 0, at = teams * MAX; role < count; role++, at++)
        {
            final int lack = Math.max(lacking[role], min[at] - playersOf(all, role));
            if (playersOf(all, role) > max[at] || lack > Math.min(allFree, supplies[offset + role]))
            {
                return false;
            }
            allMissing += lack;
        }
        return Math.max(extra, allMissing - allFree) <= supplies[offset + EXTRA] && others <= supplies[offset + OTHERS];
    }

    /** True if the teams of a complete lineup keep their roles when two of its tickets are exchanged. */
    boolean allowExchange(final Lineup lineup, final int one, final int other, final int stage)
    {
        final long gain = lineup.ticket(other).roles - lineup.ticket(one).roles;
        if (gain == 0 || roles.isEmpty())
        {
            return true;
        }
        countTeams(lineup);
        return allow(lineup.teamOf(one), gain, stage) && allow(lineup.teamOf(other), -gain, stage);
    }

    private boolean allow(final int team, final long gain, final int stage)
    {
        for (int role = 0; role < roles.size(); role++)
        {
            final int players = playersOf(byTeam[team] + gain, role);
            if (players < mins[stage][team * MAX + role] || players > maxes[stage][team * MAX + role])
            {
                return false;
            }
        }
        return true;
    }

    private void countTeams(final Lineup lineup)
    {
        Arrays.fill(byTeam, 0);
        for (Member member = lineup.isBackfill() ? lineup.ticket(0).first : null; member != null; member = member.next)
        {
            byTeam[member.team] += of(member);
        }
        for (int i = lineup.isBackfill() ? 1 : 0; i < lineup.count(); i++)
        {
            byTeam[lineup.teamOf(i)] += lineup.ticket(i).roles;
        }
    }
}

package io.muster.match.rule;

import io.muster.match.expression.Constant;
import io.muster.match.expression.Expression;
import io.muster.match.expression.Limit;
import io.muster.match.expression.PlayerPath;
import io.muster.match.expression.Values;
import io.muster.match.ticket.Lineup;

import java.util.ArrayList;
import java.util.List;

/**
 * The rule type {@code collection}: counts strings. The string of a player counts as a list of one. A list for each
 * team is counted by team.
 */
public final class CollectionCount implements Condition
{
    /** The strings or lists that are counted. */
    public enum CollectionOperation
    {
        INTERSECTION, CONTAINS, REFERENCE_INTERSECTION_COUNT
    }

    private final Values counts = new Values();
    /** Rules that count other strings of the same attribute, such as other roles. They compete for the free seats. */
    private final List<CollectionCount> rivals = new ArrayList<>();
    private final CollectionOperation operation;
    private final Expression measurement;
    private final Expression reference;
    private final Limit min;
    private final Limit max;
    private final boolean isOfLists;
    /** True if each group is one list, as the result of {@code set_intersection} is. */
    private final boolean isOfGroups;
    /** The string that it counts, if that is a constant and each player has one string; otherwise NaN. */
    private final double role;
    /** True if an earlier rule tests this one in incomplete lineups. */
    private boolean isRival;

    public CollectionCount(final CollectionOperation operation, final Expression measurement,
        final Expression reference, final Limit min, final Limit max)
    {
        this.operation = operation;
        this.measurement = measurement;
        this.reference = reference;
        this.min = min;
        this.max = max;
        isOfLists = measurement.type() == Expression.ItemType.STRING_LIST;
        isOfGroups = !(measurement instanceof PlayerPath);
        final boolean isRole = operation == CollectionOperation.CONTAINS && !isOfLists &&
            measurement instanceof PlayerPath && reference.path() == null && reference.depth() == 0;
        role = isRole ? reference.evaluate(null, 0).get(0) : Double.NaN;
    }

    /**
     * Makes another rule known that always applies too.
     *
     * @return true if they compete for seats.
     */
    public boolean addRival(final CollectionCount other)
    {
        other.isRival = isRole() && other.isRole() && measurement.path().isSameAs(other.measurement) &&
            role != other.role && rivals.stream().noneMatch((it) -> it.role == other.role);
        return other.isRival && rivals.add(other);
    }

    /** Returns its limits if it counts the players that have one constant string themselves, or else null. */
    public Quota quota()
    {
        if (operation != CollectionOperation.CONTAINS || !(measurement instanceof PlayerPath players) ||
            !(reference instanceof Constant) || reference.depth() != 0 || !players.hasOwnValues())
        {
            return null;
        }
        final int[] teams = players.teams();
        return new Quota(players.attribute(), reference.evaluate(null, 0).get(0), teams,
            players.groups() == teams.length, min, max);
    }

    private boolean isRole()
    {
        return !Double.isNaN(role);
    }

    @Override
    public boolean test(final Lineup lineup, final int stage, final boolean isComplete)
    {
        if (isRole())
        {
            return isRival && !isComplete || testRole(lineup, stage, isComplete);
        }
        if (!isComplete && (measurement.trend() != Expression.Trend.FIXED || reference != null &&
            reference.trend() != Expression.Trend.FIXED))
        {
            return true;
        }
        count(lineup, stage);
        for (int i = 0; i < counts.count(); i++)
        {
            final double lowest = isComplete || operation != CollectionOperation.INTERSECTION ? counts.get(i) : 0;
            final double highest = counts.get(i) + (isComplete ? 0 : possibleRise(lineup, stage, i));
            if (lowest > max.at(stage) || highest < min.at(stage))
            {
                return false;
            }
        }
        return true;
    }

    /** Most steps of a search test roles, so they are counted without copying their values. */
    private boolean testRole(final Lineup lineup, final int stage, final boolean isComplete)
    {
        final PlayerPath players = measurement.path();
        for (int group = 0; group < players.groups(); group++)
        {
            double missing = 0;
            for (int i = isComplete ? 0 : rivals.size(); i >= 0; i--)
            {
                final CollectionCount rule = i == 0 ? this : rivals.get(i - 1);
                final int count = players.occurrences(lineup, group, rule.role);
                if (count > rule.max.at(stage))
                {
                    return false;
                }
                missing += count < rule.min.at(stage) ? rule.min.at(stage) - count : 0;
            }
            if (missing > 0 && (isComplete || missing > players.seatsFree(lineup, stage, group)))
            {
                return false;
            }
        }
        return true;
    }

    private double possibleRise(final Lineup lineup, final int stage, final int group)
    {
        if (reference != null && reference.path() != null)
        {
            return Double.POSITIVE_INFINITY;
        }
        return operation == CollectionOperation.CONTAINS ? measurement.path().seatsFree(lineup, stage, group) : 0;
    }

    private void count(final Lineup lineup, final int stage)
    {
        counts.clear();
        final Values items = measurement.evaluate(lineup, stage);
        final Values references = reference == null ? null : reference.evaluate(lineup, stage);
        for (int group = 0; group < items.groups(); group++)
        {
            if (references == null)
            {
                countShared(lineup, items, group);
            }
            else
            {
                countReferences(lineup, items, group, references);
            }
        }
    }

    private void countShared(final Lineup lineup, final Values items, final int group)
    {
        final int size = items.to(group) - items.from(group);
        if (isOfGroups)
        {
            counts.add(size);
        }
        else if (size > 0)
        {
            counts.add(isOfLists ? measurement.path().sharedBy(lineup, items, group).count() :
                items.occurrences(group, items.get(items.from(group))) == size ? 1 : 0);
        }
    }

    private void countReferences(final Lineup lineup, final Values items, final int group, final Values references)
    {
        final boolean isByGroup = isOfGroups || operation == CollectionOperation.CONTAINS;
        int containing = 0;
        for (int i = items.from(group); i < items.to(group); i++)
        {
            final int overlap = overlap(lineup, items.get(i), references);
            containing += Math.min(1, overlap);
            if (!isByGroup)
            {
                counts.add(overlap);
            }
        }
        if (isByGroup)
        {
            counts.add(containing);
        }
    }

    private int overlap(final Lineup lineup, final double item, final Values references)
    {
        if (!isOfLists)
        {
            return isReferenced(lineup, item, references) ? 1 : 0;
        }
        final Values list = measurement.path().listOf(lineup, item);
        int overlap = 0;
        for (int i = 0; i < list.count(); i++)
        {
            overlap += isReferenced(lineup, list.get(i), references) ? 1 : 0;
        }
        return overlap;
    }

    private boolean isReferenced(final Lineup lineup, final double text, final Values references)
    {
        if (reference.type() == Expression.ItemType.STRING)
        {
            return references.contains(text);
        }
        for (int i = 0; i < references.count(); i++)
        {
            if (reference.path().listOf(lineup, references.get(i)).contains(text))
            {
                return true;
            }
        }
        return false;
    }

    /** True if the limits of a stage allow every count that players can reach. */
    public boolean allowsEveryCount(final int stage)
    {
        final double largest = !isOfGroups && operation == CollectionOperation.CONTAINS ?
            measurement.path().playersMax() : isOfGroups || isOfLists ? Double.POSITIVE_INFINITY : 1;
        return min.at(stage) <= 0 && max.at(stage) >= largest;
    }

    public CollectionOperation operation()
    {
        return operation;
    }

    public Expression measurement()
    {
        return measurement;
    }

    /** Returns null for an intersection. */
    public Expression reference()
    {
        return reference;
    }

    @Override
    public String describe(final Lineup lineup, final int stage)
    {
        count(lineup, stage);
        return (operation == CollectionOperation.CONTAINS ? "players with the value: " : "shared values: ") + counts +
            ", " + Condition.allowed(min.at(stage), max.at(stage));
    }
}

package io.muster.match.rule;

import io.muster.codecs.ValueKind;
import io.muster.match.expression.Limit;
import io.muster.match.expression.Values;
import io.muster.match.ticket.Attribute;
import io.muster.match.ticket.Lineup;
import io.muster.match.ticket.Member;
import io.muster.match.ticket.PartyFold;
import io.muster.match.ticket.Ticket;

/**
 * The rule type {@code batchDistance}: the values of any two players differ by at most a limit.
 *
 * @param isByPair true if the age of the newer ticket of each pair selects its limit, as in PlayFab.
 */
public record BatchDistance(Attribute attribute, PartyFold fold, Limit max, boolean isByPair) implements Condition
{
    @Override
    public boolean test(final Lineup lineup, final int stage, final boolean isComplete)
    {
        if (!isByPair)
        {
            return spread(lineup) <= max.at(stage) + TOLERANCE;
        }
        for (int i = lineup.count() - 1; i > 0; i--)
        {
            for (int k = 0; k < i; k++)
            {
                final Ticket one = lineup.ticket(i);
                final Ticket other = lineup.ticket(k);
                if (Math.abs(fold.of(one, attribute.slot()) - fold.of(other, attribute.slot())) > max.at(
                    Math.min(one.stage, other.stage)) + TOLERANCE)
                {
                    return false;
                }
            }
        }
        return true;
    }

    private double spread(final Lineup lineup)
    {
        double low = Double.POSITIVE_INFINITY;
        double high = Double.NEGATIVE_INFINITY;
        for (int i = 0; i < lineup.count(); i++)
        {
            for (Member member = lineup.ticket(i).first; member != null; member = member.next)
            {
                final double value = fold.of(member, attribute.slot());
                low = value < low ? value : low;
                high = value > high ? value : high;
            }
        }
        return Math.max(0, high - low);
    }

    @Override
    public double reach(final Attribute other, final int stage)
    {
        if (other != attribute || attribute.isOptional() || fold == PartyFold.MIN || fold == PartyFold.MAX)
        {
            return Double.POSITIVE_INFINITY;
        }
        return isByPair ? max.agesMs().stream().mapToDouble(max::atAge).max().orElseThrow() : max.at(stage);
    }

    @Override
    public String describe(final Lineup lineup, final int stage)
    {
        return (attribute.kind() == ValueKind.STRING ? attribute.name() + (spread(lineup) == 0 ? " is equal" :
            " differs") + ", all must be equal" : attribute.name() + " differs by " + Values.format(spread(lineup)) +
            ", " + Condition.allowed(0, max.at(stage)) + (isByPair ? " for the newest ticket" : "")) +
            remarkOnAbsence(lineup);
    }

    /** Players that all lack the attribute seem to fit perfectly. */
    private String remarkOnAbsence(final Lineup lineup)
    {
        boolean areAllAbsent = attribute.absent() != null;
        for (int i = 0; areAllAbsent && i < lineup.count(); i++)
        {
            for (Member member = lineup.ticket(i).first; member != null; member = member.next)
            {
                areAllAbsent &= Double.compare(member.values[attribute.slot()], attribute.absent()[0]) == 0;
            }
        }
        return !areAllAbsent ? "" : attribute.isOptional() ? " (no player has a value)" :
            " (all players have the default value)";
    }
}

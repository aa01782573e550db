package io.muster.match.rule;

import io.muster.match.expression.Limit;
import io.muster.match.ticket.Attribute;
import io.muster.match.ticket.Member;

/**
 * The limits of a {@code collection} rule on the number of players that have one constant string, such as a role.
 *
 * @param teams the teams that it counts.
 * @param isByTeam true if the limits apply to each of these teams, false if to their sum.
 */
public record Quota(Attribute attribute, double text, int[] teams, boolean isByTeam, Limit min, Limit max)
{
    /** True if a player counts. */
    public boolean counts(final Member member)
    {
        if (attribute.isScalar())
        {
            return member.values[attribute.slot()] == text;
        }
        for (int i = member.from(attribute.slot()); i < member.to(attribute.slot()); i++)
        {
            if (member.values[i] == text)
            {
                return true;
            }
        }
        return false;
    }

    /** True if both count the same players. */
    public boolean isOfSameRole(final Quota other)
    {
        return attribute == other.attribute && text == other.text;
    }
}

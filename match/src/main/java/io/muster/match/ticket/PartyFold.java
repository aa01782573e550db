package io.muster.match.ticket;

/**
 * The way in which the values of a party become one: FlexMatch's {@code partyAggregation}. Players without a value are
 * left out.
 */
public enum PartyFold
{
    NONE, MIN, MAX, AVG, UNION, INTERSECTION;

    /** Returns the number that counts for a player. */
    public double of(final Member member, final int slot)
    {
        return isOwn(member) ? member.values[slot] : of(member.ticket, slot);
    }

    /** Returns the number of a ticket, or NaN if none of its players has one. */
    public double of(final Ticket ticket, final int slot)
    {
        double result = Double.NaN;
        int count = 0;
        for (Member member = ticket.first; member != null; member = member.next)
        {
            if (!Double.isNaN(member.values[slot]))
            {
                result = count++ == 0 ? member.values[slot] : combine(result, member.values[slot]);
            }
        }
        return this == AVG ? result / count : result;
    }

    /** Returns the number of a key in a map, or NaN if a player of the party lacks the key. */
    public double lookUp(final Member member, final int slot, final double key)
    {
        if (isOwn(member))
        {
            return member.lookUp(slot, key);
        }
        double result = member.ticket.first.lookUp(slot, key);
        for (Member other = member.ticket.first.next; other != null; other = other.next)
        {
            result = combine(result, other.lookUp(slot, key));
        }
        return this == AVG ? result / member.ticket.players : result;
    }

    /** True if the player's own value counts. The players of a running instance are no party. */
    public boolean isOwn(final Member member)
    {
        return this == NONE || member.ticket.players == 1 || member.ticket.isBackfill();
    }

    private double combine(final double one, final double other)
    {
        return this == MIN ? Math.min(one, other) : this == MAX ? Math.max(one, other) : one + other;
    }
}

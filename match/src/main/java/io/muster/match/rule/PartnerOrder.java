package io.muster.match.rule;

import io.muster.codecs.ValueKind;
import io.muster.match.ticket.Attribute;
import io.muster.match.ticket.PartyFold;
import io.muster.match.ticket.Ticket;

/**
 * The rule types {@code absoluteSort} and {@code distanceSort}: the order in which partners are tried for the anchor,
 * which is the oldest ticket.
 *
 * @param usesLargest true if a map is read at the key of the anchor's largest value, false for its smallest.
 */
public record PartnerOrder(Attribute attribute, PartyFold fold, boolean isByDistance, boolean isDescending,
    boolean usesLargest)
{
    /** Returns the key at which the maps of an anchor's partners are read. It is NaN without one. */
    public double mapKeyOf(final Ticket anchor)
    {
        if (attribute.isScalar())
        {
            return Double.NaN;
        }
        final int slot = attribute.slot();
        final double[] values = anchor.first.values;
        int best = anchor.first.from(slot);
        for (int i = best + 2; i < anchor.first.to(slot); i += 2)
        {
            best = (usesLargest ? values[i + 1] > values[best + 1] : values[i + 1] < values[best + 1]) ? i : best;
        }
        return best < anchor.first.to(slot) ? values[best] : Double.NaN;
    }

    /** Returns the value of a ticket, or NaN. */
    public double valueOf(final Ticket ticket, final double mapKey)
    {
        return !attribute.isScalar() ? fold.lookUp(ticket.first, attribute.slot(), mapKey) :
            attribute.kind() == ValueKind.NUMBER ? fold.of(ticket, attribute.slot()) :
            ticket.first.values[attribute.slot()];
    }

    /** Returns a number that is lower for better partners. It is infinite for a ticket without a value. */
    public double rankOf(final double value, final double ofAnchor)
    {
        final double rank = attribute.kind() == ValueKind.STRING ? value == ofAnchor ? 0 : 1 :
            isByDistance ? Math.abs(value - ofAnchor) : value;
        return Double.isNaN(rank) ? Double.POSITIVE_INFINITY : isDescending ? -rank : rank;
    }

    /** True if it prefers the tickets whose mean of a number is nearest to the anchor's, and all have that number. */
    public boolean prefersNearest(final Attribute number)
    {
        return attribute == number && !attribute.isOptional() && fold == PartyFold.AVG && isByDistance && !isDescending;
    }
}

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
    /** Returns a number that is lower for better partners. It is NaN for a ticket without a value. */
    public double rankOf(final Ticket anchor, final Ticket ticket)
    {
        final double value = valueOf(anchor, ticket);
        final double rank = isByDistance ? Math.abs(value - valueOf(anchor, anchor)) : value;
        return isDescending ? -rank : rank;
    }

    private double valueOf(final Ticket anchor, final Ticket ticket)
    {
        final int slot = attribute.slot();
        if (attribute.isScalar())
        {
            return attribute.kind() == ValueKind.NUMBER ? fold.of(ticket, slot) :
                ticket.first.values[slot] == anchor.first.values[slot] ? 0 : 1;
        }
        final double[] values = anchor.first.values;
        int best = anchor.first.from(slot);
        for (int i = best + 2; i < anchor.first.to(slot); i += 2)
        {
            best = (usesLargest ? values[i + 1] > values[best + 1] : values[i + 1] < values[best + 1]) ? i : best;
        }
        return best < anchor.first.to(slot) ? fold.lookUp(ticket.first, slot, values[best]) : Double.NaN;
    }
}

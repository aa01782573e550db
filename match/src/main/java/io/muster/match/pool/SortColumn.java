package io.muster.match.pool;

import io.muster.match.rule.PartnerOrder;
import io.muster.match.ticket.Ticket;

/**
 * The values of one sort rule for all tickets of a {@link KeyIndex}, so that ranking a pool reads one array. A rule on
 * a map has other values for each key of the map, and those of the latest keys are kept.
 */
final class SortColumn
{
    private static final int MAP_KEYS_MAX = 16;

    private final PartnerOrder order;
    private final KeyIndex index;
    private final double[][] columns = new double[MAP_KEYS_MAX][0];
    private final long[] mapKeys = new long[MAP_KEYS_MAX];
    private long updates = -1;
    private int filled;
    private double[] values;
    private double ofAnchor;

    SortColumn(final PartnerOrder order, final KeyIndex index)
    {
        this.order = order;
        this.index = index;
    }

    /** @return the number of tickets that it had to read. */
    int begin(final Ticket anchor)
    {
        filled = updates == index.updates() ? filled : 0;
        updates = index.updates();
        final double mapKey = order.mapKeyOf(anchor);
        ofAnchor = order.valueOf(anchor, mapKey);
        for (int i = 0; i < Math.min(filled, MAP_KEYS_MAX); i++)
        {
            if (mapKeys[i] == Double.doubleToLongBits(mapKey))
            {
                values = columns[i];
                return 0;
            }
        }
        final int column = filled++ % MAP_KEYS_MAX;
        final TicketOrder tickets = index.order;
        values = columns[column].length < tickets.count ? new double[tickets.tickets.length] : columns[column];
        columns[column] = values;
        mapKeys[column] = Double.doubleToLongBits(mapKey);
        for (int i = 0; i < tickets.count; i++)
        {
            values[i] = order.valueOf(tickets.tickets[i], mapKey);
        }
        return tickets.count;
    }

    /** Returns a number that is lower for better partners of the anchor. */
    double rankAt(final int at)
    {
        return order.rankOf(values[at], ofAnchor);
    }
}

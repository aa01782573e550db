package io.muster.world.store;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/**
 * The sinks for which the store queues events. A ledger entry and its event are committed together.
 *
 * @param sinks       the names of the queues.
 * @param ledgerEvent returns the event for an owner and an entry.
 */
public record EventOutlets(List<String> sinks, BiFunction<Long, LedgerEntry, String> ledgerEvent)
{
    public static final EventOutlets NONE = new EventOutlets(List.of(), (owner, entry) -> "");

    /** Returns the events of some entries, or none without a sink. */
    List<String> eventsOf(final long owner, final List<LedgerEntry> entries)
    {
        return sinks.isEmpty() ? List.of() : entries.stream().map((it) -> ledgerEvent.apply(owner, it)).toList();
    }

    /** Divides events into rows. */
    static List<List<String>> rowsOf(final List<String> events)
    {
        final List<List<String>> rows = new ArrayList<>();
        int first = 0;
        int bytes = 0;
        for (int i = 0; i < events.size(); i++)
        {
            bytes += events.get(i).length() + 1;
            if (bytes >= EventQueue.ROW_BYTES_MAX || i == events.size() - 1)
            {
                rows.add(events.subList(first, i + 1));
                first = i + 1;
                bytes = 0;
            }
        }
        return rows;
    }
}

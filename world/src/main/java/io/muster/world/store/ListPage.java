package io.muster.world.store;

import io.muster.codecs.RefusalCode;

import java.util.List;

/**
 * A page of a list, from one snapshot. A page with fewer entries than its range allows is the last in its direction.
 *
 * @param code NONE, STORE_AWAY or OWNER_DELETED.
 * @param last the number of the latest append, even if that entry has expired; 0 for a new list.
 * @param seen the read mark.
 */
public record ListPage(RefusalCode code, List<ListEntry> entries, long last, long seen)
{
    public static ListPage refused(final RefusalCode code)
    {
        return new ListPage(code, List.of(), 0, 0);
    }
}

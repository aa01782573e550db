package io.muster.match.queue;

import io.muster.codecs.OfferTicketDecoder;
import io.muster.codecs.match.TextHash;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongArrayList;

import java.util.ArrayDeque;

/** The parties of a queue. A party becomes a ticket when each member has offered one with the same list of users. */
final class Parties
{
    private final Long2ObjectHashMap<LongArrayList> listsByUser = new Long2ObjectHashMap<>();
    private final ArrayDeque<LongArrayList> spare = new ArrayDeque<>();

    /**
     * Stores the list that a user has sent, unless it is empty.
     *
     * @return the size of its ticket.
     */
    int add(final long userId, final OfferTicketDecoder.PartyDecoder users)
    {
        if (users.count() == 0)
        {
            return 1;
        }
        final LongArrayList list = spare.isEmpty() ? new LongArrayList() : spare.pop();
        list.clear();
        while (users.hasNext())
        {
            list.addLong(users.next().userId());
        }
        listsByUser.put(userId, list);
        return list.size();
    }

    /** Returns the sorted members of a user's party, or null. */
    LongArrayList of(final long userId)
    {
        return listsByUser.isEmpty() ? null : listsByUser.get(userId);
    }

    /** True if a list is ascending and has its sender. Its ids must be above 0, which {@link #missingFor} reserves. */
    boolean isValid(final long userId)
    {
        final LongArrayList list = of(userId);
        for (int i = 1; list != null && i < list.size(); i++)
        {
            if (list.getLong(i - 1) >= list.getLong(i))
            {
                return false;
            }
        }
        return list == null || list.getLong(0) > 0 && list.containsLong(userId);
    }

    /** Returns a hash of a user's party, or 0. */
    long keyOf(final long userId)
    {
        final LongArrayList list = of(userId);
        long key = 0;
        for (int i = 0; list != null && i < list.size(); i++)
        {
            key = TextHash.mix(key + list.getLong(i));
        }
        return key;
    }

    /** Returns a member of a user's party that has not agreed, or 0. */
    long missingFor(final long userId)
    {
        final LongArrayList list = of(userId);
        for (int i = 0; list != null && i < list.size(); i++)
        {
            final LongArrayList other = of(list.getLong(i));
            if (other == null || !list.equals(other))
            {
                return list.getLong(i);
            }
        }
        return 0;
    }

    void remove(final long userId)
    {
        if (of(userId) != null)
        {
            spare.push(listsByUser.remove(userId));
        }
    }
}

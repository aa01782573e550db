package io.muster.match.rating;

import io.muster.codecs.ResultsDecoder;
import io.muster.codecs.match.TextHash;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.Map;

/**
 * The ratings of visitors. A rating belongs to a name with a client tag, so the next visitor of that name starts anew.
 * <p>
 * A rating from before level 8 has only the key of the name. The first visitor that ends a match under that name takes
 * it over. An entry under {@link #TAKEN} records that.
 */
final class VisitorRatings
{
    private static final int TAKEN = -1;

    /** All entries, as they are stored. */
    final Long2ObjectHashMap<Rating> byKey = new Long2ObjectHashMap<>();

    /** @param nameKey of the name in a queue. */
    Rating of(final long nameKey, final int clientTag)
    {
        final Rating own = byKey.get(keyOf(nameKey, clientTag));
        if (own != null)
        {
            return own;
        }
        return isFree(nameKey) ? byKey.get(nameKey) : Rating.NEW_PLAYER;
    }

    /** Adds the entries that a new rating changes to a map. */
    void change(final long nameKey, final int clientTag, final Rating rating, final Map<Long, Rating> changed)
    {
        final long key = keyOf(nameKey, clientTag);
        changed.put(key, rating);
        if (key != nameKey && isFree(nameKey))
        {
            changed.put(keyOf(nameKey, TAKEN), Rating.NEW_PLAYER);
        }
    }

    private boolean isFree(final long nameKey)
    {
        return byKey.containsKey(nameKey) && !byKey.containsKey(keyOf(nameKey, TAKEN));
    }

    private static long keyOf(final long nameKey, final int clientTag)
    {
        return clientTag == 0 || clientTag == ResultsDecoder.RowsDecoder.clientTagNullValue() ?
            nameKey : nameKey ^ TextHash.mix(clientTag);
    }
}

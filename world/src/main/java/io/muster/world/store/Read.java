package io.muster.world.store;

import java.util.Map;
import java.util.Set;

/**
 * A read of an owner, from one snapshot.
 *
 * @param fence       0 to read only. Otherwise this seat becomes the holder of the documents. That is refused with
 *                    SEAT_FENCED if a later seat has been the holder, or if this seat has written without being the
 *                    holder. It is refused with SAVE_PENDING while an earlier holder has neither released the
 *                    documents nor been given up.
 * @param collections keywords; null for all. If a seat names {@link io.muster.codecs.world.StoreLimits#SERVICES} too,
 *                    it holds only the other collections against a {@link Commit}.
 * @param assets      those that are needed of an owner with many balances; null for all.
 * @param readOnly    those of the collections that a seat does not hold. The outcome of a change of them is watched.
 * @param names       for some of the collections, the documents that are needed if the collection has many.
 */
public record Read(
    long owner, long fence, Set<Long> collections, Set<String> assets, Set<Long> readOnly, Map<Long, Set<String>> names)
{
}

package io.muster.game.shared;

import java.util.Map;

/**
 * A page of a {@link Search}. The records are the present ones, but their order and selection may lag behind.
 *
 * @param found in the order of the search.
 * @param next  for {@link Search#after}; empty after the last page. A page may be short although more follow.
 */
public record SearchPage<T>(Map<SharedOwner, T> found, String next)
{
}

package io.muster.world.store;

import java.util.List;

/**
 * The rows of a list that an operation needs beside the {@link ListHead}.
 *
 * @param ids   the entries with these ids are needed.
 * @param range these entries are needed, not counting expired entries.
 */
record ListQuery(String name, List<Long> ids, ListRange range)
{
}

package io.muster.world.store;

import java.util.List;

/**
 * The rows of a list that a backend must store. The backend also deletes the entries below the head's first number.
 *
 * @param entries each is new, or replaces the entry with its number.
 */
record ListChanges(String name, ListHead head, List<ListEntry> entries)
{
}

package io.muster.world.store;

/**
 * An entry that is to be appended to a list.
 *
 * @param id any number by which the list recognises a repeat, for as long as the list keeps the entry.
 */
public record NewEntry(long id, byte[] contents)
{
}

package io.muster.world.store;

/**
 * The state of a document.
 *
 * @param contents null if the query has not asked for them.
 */
record DocumentRow(long version, int length, byte[] contents)
{
}

package io.muster.world.store;

/**
 * The one row that each list has.
 *
 * @param first     entries below this number have been dropped.
 * @param expiresMs of the last entry.
 */
record ListHead(long first, long last, long seen, long expiresMs)
{
    static final ListHead NEW = new ListHead(1, 0, 0, 0);
}

package io.muster.master.engine.index;

/** An index of records by one of their fields. Only {@code Table} adds and removes records. */
public sealed interface Index permits UniqueIndex, UniqueTextIndex, GroupIndex, SortedIndex, BitmapIndex, RankIndex
{
    /** Adds the record at a slot, after its fields were set. */
    void link(int slot);

    /** Removes the record at a slot, before its fields change. */
    void unlink(int slot);

    /** Builds the index after a restore, when the slab has all records and this index is empty. */
    void rebuild();

    /** Returns the size of the index in bytes. */
    long bytes();
}

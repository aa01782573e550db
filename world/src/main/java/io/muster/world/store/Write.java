package io.muster.world.store;

import io.muster.codecs.ChangeKind;

import java.util.List;

/**
 * Changes of one owner that are applied together.
 *
 * @param writer     with the number the id of the write; see {@link io.muster.codecs.world.Writers}.
 * @param number     rises for each writer and owner, from 1. A number below the last one is a duplicate.
 * @param fence      a write with a PUT or DELETE is fenced unless this seat is the holder; 0 if no seat writes.
 * @param instanceId for the ledger, or 0.
 * @param isRelease  true if the seat gives up the documents after this write, whatever its result.
 * @param guard      or null. It is no part of the contents by which the store compares repeats.
 * @param followsSeat true if the store must have the load of the seat, and the write with the number before.
 */
public record Write(
    long owner, long writer, long number, long fence, long instanceId, boolean isRelease, List<Change> changes,
    SeatGuard guard, boolean followsSeat)
{
    public Write(
        final long owner, final long writer, final long number, final long fence, final long instanceId,
        final boolean isRelease, final List<Change> changes, final SeatGuard guard)
    {
        this(owner, writer, number, fence, instanceId, isRelease, changes, guard, false);
    }

    public Write(
        final long owner, final long writer, final long number, final long fence, final long instanceId,
        final boolean isRelease, final List<Change> changes)
    {
        this(owner, writer, number, fence, instanceId, isRelease, changes, null);
    }

    /** Returns the number of entries that the ledger gets if the write is stored. */
    public int entries()
    {
        return (int)changes.stream().filter((it) -> it.kind() == ChangeKind.ADD && it.delta() != 0).count();
    }
}

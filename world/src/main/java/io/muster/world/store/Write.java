package io.muster.world.store;

import java.util.List;

/**
 * Changes of one owner that are applied together.
 *
 * @param writer     with the number the id of the write; see {@link io.muster.codecs.world.Writers}.
 * @param number     rises for each writer and owner, from 1. A number below the last one is a duplicate.
 * @param fence      a write with a PUT or DELETE is fenced unless this seat is the holder; 0 if no seat writes.
 * @param instanceId for the ledger, or 0.
 * @param isRelease  true if the seat gives up the documents after this write, whatever its result.
 */
public record Write(
    long owner, long writer, long number, long fence, long instanceId, boolean isRelease, List<Change> changes)
{
}

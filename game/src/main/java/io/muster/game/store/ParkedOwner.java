package io.muster.game.store;

import io.muster.codecs.RefusalCode;

import java.util.List;

/**
 * An owner whose writes wait for an operator, with the first of these writes.
 *
 * @param writes  the number of its writes in the spool.
 * @param sinceMs epoch time.
 */
public record ParkedOwner(
    long owner,
    RefusalCode code,
    int writes,
    long sinceMs,
    long instanceId,
    long writer,
    long number,
    List<String> changes)
{
}

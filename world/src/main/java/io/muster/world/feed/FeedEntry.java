package io.muster.world.feed;

import org.agrona.DirectBuffer;

/**
 * An entry of the master's feed. A feature may get an entry again, also on two nodes at once, and uses the number to
 * have the effect only once.
 *
 * @param number  is below 2^53 and rises with each entry, with gaps, also after the masters were restored.
 * @param timeMs  the epoch time of the log at which the entry was appended.
 * @param message a {@code master>world} message from offset 0, which any thread may read and keep.
 */
public record FeedEntry(long number, long timeMs, DirectBuffer message)
{
}

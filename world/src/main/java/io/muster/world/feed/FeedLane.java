package io.muster.world.feed;

/**
 * The place of an entry in the order of the feed. The entries of one owner are applied in their order, and those of
 * different owners side by side.
 *
 * @param partner   a second owner that the entry changes, or 0. When such an entry has failed, the partner's shard may
 *                  be the cause. So only the entries with the same partner and the barriers wait for the entry.
 * @param isBarrier true if the entry waits for all earlier entries of its owner.
 */
public record FeedLane(long owner, long partner, boolean isBarrier)
{
    /** The lane of the entries that emit events. Such an entry is done when the store has its event. */
    public static final FeedLane EVENTS = of(0);

    public static FeedLane of(final long owner)
    {
        return new FeedLane(owner, 0, false);
    }
}

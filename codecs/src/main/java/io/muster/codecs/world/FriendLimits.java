package io.muster.codecs.world;

/** The limits of the relations of one account. */
public final class FriendLimits
{
    /** Friends. A further friendship is refused with FRIENDS_FULL, or with OTHER_FRIENDS_FULL for the other player. */
    public static final int FRIENDS_MAX = 500;
    /** Open requests in each direction. A further one is refused with FRIEND_REQUESTS_FULL or OTHER_FRIENDS_FULL. */
    public static final int REQUESTS_MAX = 100;
    /** Blocked accounts. A further block is refused with BLOCKS_FULL. */
    public static final int BLOCKS_MAX = 1_000;
    /** The number of blocks in a {@code MirrorBlocks} while the store is away. */
    public static final int BLOCKS_NOT_LOADED = -1;

    private FriendLimits()
    {
    }
}

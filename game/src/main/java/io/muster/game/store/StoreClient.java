package io.muster.game.store;

import io.muster.game.GameType;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** One worker's end of the {@link StoreChannel}. */
public final class StoreClient
{
    final StoreChannel channel;
    final int worker;
    /** The spool's thread adds the replies. */
    final Queue<StoreReply> replies = new ConcurrentLinkedQueue<>();

    /** The size of the writes that the standbys of this worker keep. */
    long keptBytes;
    /** The size of the writes that the other instances of this worker keep for the seeds of saved games. */
    long unresolvedBytes;

    public StoreClient(final StoreChannel channel, final int worker)
    {
        this.channel = channel;
        this.worker = worker;
    }

    /** True if there is a reply. Any thread may call it. */
    public boolean hasReply()
    {
        return !replies.isEmpty();
    }

    /** Returns the next reply, or null. */
    public StoreReply poll()
    {
        return replies.poll();
    }

    /** True unless the spool is too full for a new instance of a game type. */
    public boolean hasRoomFor(final GameType type)
    {
        return !channel.hasReached(SpoolLevel.NO_INSTANCES) || !type.usesStore();
    }
}

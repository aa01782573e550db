package io.muster.world.chat;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.match.TextHash;
import io.muster.codecs.world.ChatChannels;
import io.muster.world.store.ListEntry;
import io.muster.world.store.ListKey;
import io.muster.world.store.NewEntry;
import io.muster.world.store.Retention;
import io.muster.world.store.Store;
import org.agrona.concurrent.EpochClock;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The shared channels in which an account has written, by which its export finds the messages. A list of the account
 * has one entry for each channel and day, which outlasts the messages of that day. Any thread may call the methods.
 */
public final class WrittenChannels
{
    private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);
    private static final Retention RETENTION = new Retention(10_000, Chat.LONG.keptMs() + DAY_MS);
    /** Entries that this node knows to be stored. At the limit it forgets all, and the store recognises a repeat. */
    private static final int NOTED_MAX = 65_536;

    private final Set<Long> noted = ConcurrentHashMap.newKeySet();
    private final Store store;
    private final EpochClock clock;

    WrittenChannels(final Store store, final EpochClock clock)
    {
        this.clock = clock;
        this.store = store;
    }

    public static ListKey listOf(final long accountId)
    {
        return new ListKey(accountId, "channels");
    }

    public static long channelOf(final ListEntry entry)
    {
        return ByteBuffer.wrap(entry.contents()).getLong();
    }

    /** Notes the channel of a message, while that is stored. The future fails if the send must be repeated. */
    CompletableFuture<Void> note(final long channelId, final long accountId)
    {
        final long id = TextHash.mix(TextHash.mix(TextHash.mix(accountId) + channelId) + clock.time() / DAY_MS);
        if (accountId == 0 || ChatChannels.isPersonal(ChatChannels.kindOf(channelId)) || noted.contains(id))
        {
            return CompletableFuture.completedFuture(null);
        }

        final NewEntry entry = new NewEntry(id, ByteBuffer.allocate(Long.BYTES).putLong(channelId).array());
        return store.append(listOf(accountId), RETENTION, List.of(entry)).thenAccept((outcome) ->
        {
            // The readers may have the message, so the sender must get no final refusal.
            if (outcome.code() == RefusalCode.STORE_AWAY)
            {
                Chat.require(outcome.code());
            }
            if (noted.size() >= NOTED_MAX)
            {
                noted.clear();
            }
            noted.add(id);
        });
    }
}

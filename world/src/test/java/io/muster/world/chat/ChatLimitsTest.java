package io.muster.world.chat;

import io.muster.codecs.ChatEntryKind;
import io.muster.codecs.RefusalCode;
import io.muster.world.friend.FriendLists;
import io.muster.world.link.Outbox;
import io.muster.world.link.ReadRefusal;
import io.muster.world.link.SentMessages;
import io.muster.world.profile.Profiles;
import io.muster.world.store.MemoryStore;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ChatLimitsTest
{
    private static final long LATER_NS = TimeUnit.SECONDS.toNanos(10);

    private final MemoryStore store = new MemoryStore(() -> 1);
    private final Outbox outbox = new Outbox(() -> {});
    private final ChannelWatchers watchers = new ChannelWatchers(outbox);
    private final PrivateMessages messages =
        new PrivateMessages(new Chat(store, outbox, () -> 0), new FriendLists(store), Profiles.NONE);

    @Test
    void shouldIgnoreWatchesBeyondTheLimitUntilAbandonedWatchesHaveEnded()
    {
        final long further = ChannelWatchers.WATCHES_MAX + 1;
        LongStream.rangeClosed(1, further).forEach((channelId) -> watchers.watch(1, channelId, 0, 0));
        watchers.watch(2, 1, 0, 0);
        assertEquals(List.of(1, 1, 0), List.of(receiversOf(1), receiversOf(2), receiversOf(further)));

        watchers.watch(1, 1, 1, LATER_NS);
        watchers.expire(LATER_NS);
        watchers.watch(1, further, 0, LATER_NS);

        assertEquals(List.of(1, 0, 1), List.of(receiversOf(1), receiversOf(2), receiversOf(further)));
    }

    @Test
    void shouldLimitTheAccountsThatWriteToStrangers()
    {
        final long further = PrivateMessages.SENDERS_MAX + 1;
        LongStream.range(1, further).forEach((sender) -> writeToUnknownAccount(sender, 0));
        assertEquals(RefusalCode.CHAT_STRANGERS_TOO_MANY, writeToUnknownAccount(further, 0));

        messages.expire(LATER_NS);

        assertEquals(RefusalCode.ACCOUNT_UNKNOWN, writeToUnknownAccount(further, LATER_NS));
    }

    private int receiversOf(final long channelId)
    {
        watchers.onStored(channelId, new StoredMessage(1, 1, new ChatEntry(ChatEntryKind.TEXT, 7, 1, 0, "hi")), true);
        return SentMessages.of(outbox).size();
    }

    private RefusalCode writeToUnknownAccount(final long sender, final long nowNs)
    {
        return messages.send(1, new ChatEntry(ChatEntryKind.TEXT, sender, 1, 999_999, "hi"), nowNs)
            .handle((message, error) -> ReadRefusal.codeOf(error, RefusalCode.NONE)).join();
    }
}

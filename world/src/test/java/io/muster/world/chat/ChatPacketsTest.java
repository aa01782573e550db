package io.muster.world.chat;

import io.muster.codecs.ChatEntryKind;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.PostChatDecoder;
import io.muster.codecs.PostChatEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.match.TextHash;
import io.muster.codecs.world.ChatChannels;
import io.muster.world.friend.FriendLists;
import io.muster.world.link.CheckedText;
import io.muster.world.link.Outbox;
import io.muster.world.profile.Profiles;
import io.muster.world.store.ListRange;
import io.muster.world.store.MemoryStore;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ChatPacketsTest
{
    private static final long ADA = 7;
    private static final long LOBBY = ChatChannels.parse("lobby");

    private final MemoryStore store = new MemoryStore(() -> 1);
    private final Outbox outbox = new Outbox(() -> {});
    private final Chat chat = new Chat(store, outbox, () -> 0);
    private final ChatPackets packets = new ChatPackets(chat, outbox, new FriendLists(store), Profiles.NONE,
        (accountId, text) -> CompletableFuture.completedFuture(new CheckedText(RefusalCode.NONE, text)));

    @Test
    void shouldStoreTheNoticeOfARemovalOnceWhateverIdsTheAuthorChooses()
    {
        post(1);
        final long storedId = chat.page(LOBBY, ListRange.after(0, 1)).join().entries().get(0).id();
        post(storedId + 1 - TextHash.mix(ADA));

        chat.remove(LOBBY, 1).join();
        chat.remove(LOBBY, 1).join();

        assertEquals(List.of(ChatEntryKind.REMOVAL, ChatEntryKind.TEXT, ChatEntryKind.REMOVED),
            chat.history(LOBBY, Long.MAX_VALUE, 9).join().stream().map((it) -> it.entry().kind()).toList());
    }

    @Test
    void shouldLeaveNegativeIdsToRemovals()
    {
        LongStream.range(-10, 10).forEach(this::post);

        assertEquals(20,
            chat.page(LOBBY, ListRange.after(0, 20)).join().entries().stream().filter((it) -> it.id() >= 0).count());
    }

    private void post(final long messageId)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final byte[] text = "hello".getBytes(StandardCharsets.UTF_8);
        new PostChatEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .channelId(LOBBY).messageId(messageId).accountId(ADA).putText(text, 0, text.length);
        packets.on(new PostChatDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder()));
    }
}

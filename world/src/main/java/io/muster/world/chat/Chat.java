package io.muster.world.chat;

import io.muster.codecs.ChatEntryKind;
import io.muster.codecs.ChatKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.ChatChannels;
import io.muster.world.link.Outbox;
import io.muster.world.link.ReadRefusal;
import io.muster.world.store.ListKey;
import io.muster.world.store.ListPage;
import io.muster.world.store.ListRange;
import io.muster.world.store.NewEntry;
import io.muster.world.store.Retention;
import io.muster.world.store.Store;
import org.agrona.concurrent.EpochClock;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The channels in the store, without checks of access. The database numbers each message, so any world node may serve
 * any channel. Any thread may call the methods, and none blocks. A future fails with a {@link ReadRefusal}; after
 * STORE_AWAY a change may have been stored, and may be repeated.
 */
public final class Chat
{
    static final Retention LONG = new Retention(10_000, TimeUnit.DAYS.toMillis(30));
    private static final Retention PERSONAL = new Retention(1_000, TimeUnit.DAYS.toMillis(30));
    private static final Retention SHORT = new Retention(1_000, TimeUnit.DAYS.toMillis(1));

    final ChannelWatchers watchers;

    private final Store store;
    private final WrittenChannels written;

    public Chat(final Store store, final Outbox outbox, final EpochClock clock)
    {
        this.store = store;
        written = new WrittenChannels(store, clock);
        watchers = new ChannelWatchers(outbox);
    }

    /** Returns the list that holds a channel. */
    public static ListKey listOf(final long channelId)
    {
        final ChatKind kind = ChatChannels.kindOf(channelId);
        return new ListKey(ChatChannels.ownerOf(channelId),
            ChatChannels.isPersonal(kind) ? kind.name().toLowerCase(Locale.ROOT) : "chat");
    }

    /** Stores a message unless the channel has one with this id, and then sends it to the channel's readers. */
    public CompletableFuture<StoredMessage> post(final long channelId, final long id, final ChatEntry entry)
    {
        final Retention retention = switch (ChatChannels.kindOf(channelId))
        {
            case NAMED, GUILD -> LONG;
            case PARTY, INSTANCE -> SHORT;
            default -> PERSONAL;
        };
        return store.append(listOf(channelId), retention, List.of(new NewEntry(id, entry.toBytes())))
            .thenApply((outcome) ->
            {
                require(outcome.code());
                final StoredMessage message = StoredMessage.of(outcome.entries().get(0));
                watchers.onStored(channelId, message, outcome.isChanged());
                return message;
            }).thenCombine(written.note(channelId, entry.accountId()), (message, noted) -> message);
    }

    /** Reads one message. The future fails with CHAT_MESSAGE_UNKNOWN if the channel does not keep it. */
    public CompletableFuture<StoredMessage> message(final long channelId, final long number)
    {
        return page(channelId, ListRange.after(number - 1, 1)).thenApply((page) -> page.entries().stream()
            .map(StoredMessage::of).filter((it) -> it.number() == number && it.isMessage())
            .findFirst().orElseThrow(() -> new ReadRefusal(RefusalCode.CHAT_MESSAGE_UNKNOWN)));
    }

    /** Reads entries below a number, the newest first. */
    public CompletableFuture<List<StoredMessage>> history(final long channelId, final long before, final int max)
    {
        return page(channelId, ListRange.before(before, max))
            .thenApply((page) -> page.entries().stream().map(StoredMessage::of).toList());
    }

    /**
     * Deletes the text of a message. The notice to the readers is an entry of its own, so a reader that is away at
     * this moment receives the notice when it fills its gap.
     *
     * @return the message as it was.
     */
    public CompletableFuture<StoredMessage> remove(final long channelId, final long number)
    {
        return message(channelId, number).thenCompose((old) ->
        {
            final ChatEntry was = old.entry();
            final ChatEntry removed =
                new ChatEntry(ChatEntryKind.REMOVED, was.accountId(), was.userId(), was.subject(), "");
            return store.replace(listOf(channelId), number, removed.toBytes()).thenCompose((outcome) ->
            {
                require(outcome.code());
                // The ids of players' messages are never negative, so no player can use up the id of a removal.
                return post(channelId, -number, new ChatEntry(ChatEntryKind.REMOVAL, 0, 0, number, ""));
            }).thenApply((notice) -> old);
        });
    }

    CompletableFuture<ListPage> page(final long channelId, final ListRange range)
    {
        return store.page(listOf(channelId), range).thenApply((page) ->
        {
            require(page.code());
            return page;
        });
    }

    CompletableFuture<Void> markRead(final long channelId, final long number)
    {
        return store.markSeen(listOf(channelId), number).thenAccept((outcome) -> require(outcome.code()));
    }

    static void require(final RefusalCode code)
    {
        if (code != RefusalCode.NONE)
        {
            throw new ReadRefusal(code);
        }
    }
}

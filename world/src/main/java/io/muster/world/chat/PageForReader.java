package io.muster.world.chat;

import io.muster.codecs.BooleanType;
import io.muster.codecs.ChatKind;
import io.muster.codecs.ChatReadEncoder;
import io.muster.codecs.world.ChatChannels;
import io.muster.world.link.Outbox;
import io.muster.world.store.ListEntry;
import io.muster.world.store.ListPage;
import io.muster.world.store.ListRange;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Collects a page of a channel for one reader, and fills it up after it has left out blocked senders. */
final class PageForReader
{
    /** A page ends here, so that it fits into one reply. */
    private static final int BYTES_MAX = 26_000;
    private static final int ENTRY_BYTES = ChatReadEncoder.EntriesEncoder.sbeBlockLength() + Short.BYTES;
    /** Reads of the store for one page. A page that is still short after them says that there is more. */
    private static final int READS_MAX = 8;

    private final List<StoredMessage> messages = new ArrayList<>();
    private final Chat chat;
    private final long channelId;
    private final ListRange wanted;
    private final Set<Long> blocked;

    private ListPage head;
    private UnreadMessages unread;
    private long reached;
    private long missed;
    private int bytes;
    private boolean hasMore = true;

    PageForReader(final Chat chat, final long channelId, final ListRange wanted, final Set<Long> blocked)
    {
        this.chat = chat;
        this.channelId = channelId;
        this.wanted = wanted;
        this.blocked = blocked;
        reached = wanted.number();
    }

    CompletableFuture<PageForReader> read()
    {
        return read(wanted, 1)
            .thenCompose((ignored) -> countsUnread(channelId, wanted) ?
                UnreadMessages.count(chat, channelId, head, blocked) :
                CompletableFuture.completedFuture(UnreadMessages.of(head)))
            .thenApply((counted) ->
            {
                unread = counted;
                return this;
            });
    }

    /** True for the history of a channel with a read mark. A reader that follows the channel needs no count. */
    static boolean countsUnread(final long channelId, final ListRange range)
    {
        final ChatKind kind = ChatChannels.kindOf(channelId);
        return !range.isAscending() && (kind == ChatKind.INBOX || kind == ChatKind.NOTIFICATIONS);
    }

    private CompletableFuture<PageForReader> read(final ListRange range, final int reads)
    {
        return chat.page(channelId, range).thenCompose((page) ->
        {
            take(page, range);
            return hasMore && !isFull() && reads < READS_MAX ?
                read(new ListRange(reached, range.isAscending(), ListRange.ENTRIES_MAX), reads + 1) :
                CompletableFuture.completedFuture(this);
        });
    }

    private void take(final ListPage page, final ListRange range)
    {
        head = page;
        for (final ListEntry entry : page.entries())
        {
            if (isFull())
            {
                return;
            }
            moveTo(entry.number());
            final StoredMessage message = StoredMessage.of(entry);
            // History shows a removed message at its own number, and needs no notice.
            if (!blocked.contains(message.entry().accountId()) && (range.isAscending() || message.isMessage()))
            {
                messages.add(message);
                bytes += ENTRY_BYTES + entry.contents().length;
            }
        }
        hasMore = page.entries().size() == range.entriesMax() && reached != (range.isAscending() ? page.last() : 1);
        if (!hasMore && range.isAscending() && page.last() > reached)
        {
            missed += page.last() - reached;
            reached = page.last();
        }
    }

    private void moveTo(final long number)
    {
        missed += wanted.isAscending() ? number - reached - 1 : 0;
        reached = number;
    }

    private boolean isFull()
    {
        return messages.size() == wanted.entriesMax() || bytes > BYTES_MAX;
    }

    Outbox.Encoding replyTo(final long callId)
    {
        return (buffer, header) ->
        {
            final ChatReadEncoder reply = new ChatReadEncoder().wrapAndApplyHeader(buffer, 0, header)
                .callId(callId).channelId(channelId).last(head.last()).seen(unread.mark()).reached(reached)
                .missed(missed).unread((int)Math.min(Integer.MAX_VALUE, unread.count()))
                .hasMore(hasMore ? BooleanType.TRUE : BooleanType.FALSE);
            final ChatReadEncoder.EntriesEncoder entries = reply.entriesCount(messages.size());
            messages.forEach((it) -> entries.next().number(it.number()).timeMs(it.timeMs())
                .accountId(it.entry().accountId()).userId(it.entry().userId()).subject(it.entry().subject())
                .kind(it.entry().kind()).text(it.entry().text()));
            return reply.limit();
        };
    }
}

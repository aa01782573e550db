package io.muster.world.chat;

import io.muster.codecs.ChatEntryKind;
import io.muster.world.store.ListEntry;
import io.muster.world.store.ListPage;
import io.muster.world.store.ListRange;

import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The messages above the read mark of an account that its player can still read.
 *
 * @param mark the read mark, moved past the messages of blocked senders that follow it. The player never receives
 *             those messages, and so could never mark them.
 */
record UnreadMessages(long mark, long count)
{
    /** Takes each number above the read mark as a message. */
    static UnreadMessages of(final ListPage head)
    {
        return new UnreadMessages(head.seen(), head.last() - head.seen());
    }

    /** Reads the channel up to the last number of its head. The retention of an inbox bounds the reads. */
    static CompletableFuture<UnreadMessages> count(
        final Chat chat, final long channelId, final ListPage head, final Set<Long> blocked)
    {
        return new UnreadMessages(head.seen(), 0).addAll(chat, channelId, head.seen(), head.last(), blocked);
    }

    private CompletableFuture<UnreadMessages> addAll(
        final Chat chat, final long channelId, final long after, final long last, final Set<Long> blocked)
    {
        if (after >= last)
        {
            return CompletableFuture.completedFuture(this);
        }
        return chat.page(channelId, ListRange.after(after, ListRange.ENTRIES_MAX)).thenCompose((page) ->
        {
            UnreadMessages sum = this;
            long reached = last;
            for (final ListEntry entry : page.entries())
            {
                reached = entry.number();
                sum = reached <= last ? sum.add(StoredMessage.of(entry), blocked) : sum;
            }
            return sum.addAll(chat, channelId, reached, last, blocked);
        });
    }

    private UnreadMessages add(final StoredMessage message, final Set<Long> blocked)
    {
        if (blocked.contains(message.entry().accountId()))
        {
            return count == 0 ? new UnreadMessages(message.number(), 0) : this;
        }
        return message.entry().kind() == ChatEntryKind.TEXT ? new UnreadMessages(mark, count + 1) : this;
    }
}

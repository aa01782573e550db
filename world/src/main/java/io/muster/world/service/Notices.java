package io.muster.world.service;

import io.muster.codecs.NoticesReadEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.asset.ReportingStore;
import io.muster.world.friend.FriendLists;
import io.muster.world.friend.FriendRefusal;
import io.muster.world.link.Caller;
import io.muster.world.store.ListEntry;
import io.muster.world.store.ListKey;
import io.muster.world.store.ListPage;
import io.muster.world.store.ListRange;
import io.muster.world.store.NewEntry;
import io.muster.world.store.Retention;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The notices of an account: a list in the store, whose read mark is the last notice that the player has handled. */
final class Notices
{
    private static final String LIST = StoreLimits.NOTICES;
    private static final Retention RETENTION = new Retention(1_024, TimeUnit.DAYS.toMillis(90));
    private static final int PAGE_ENTRIES = 32;

    /** Below the limit of a reply, and above that of one notice. */
    private static final int PAGE_BYTES_MAX = 24 * 1024;

    private Notices()
    {
    }

    /** An entry is the sender, the type and the JSON, with a space after the first two. */
    static CompletableFuture<Void> send(final ServiceParts parts, final long sender, final Task notice)
    {
        final byte[] entry = (sender + " " + notice.name() + " " + notice.text()).getBytes(StandardCharsets.UTF_8);
        return parts.store.append(new ListKey(notice.account(), LIST), RETENTION,
            List.of(new NewEntry(notice.id(), entry)))
            .thenAccept((outcome) ->
            {
                Futures.requireUnlessDeleted(outcome.code());
                ReportingStore.report(parts.outbox, notice.account(), 0);
            });
    }

    static void read(final ServiceParts parts, final Caller caller, final long handled)
    {
        final ListKey list = new ListKey(caller.accountId(), LIST);
        (handled > 0 ? parts.store.markSeen(list, handled) : Futures.DONE)
            .thenCompose((ignored) -> parts.store.page(list, ListRange.NONE))
            .thenCompose((head) -> Math.max(handled, head.seen()) >= head.last() ? Futures.of(head) :
            pageAfter(parts, list, Math.max(handled, head.seen())))
            .thenAccept((page) ->
            {
                if (page.code() != RefusalCode.NONE)
                {
                    parts.outbox.refuse(caller, page.code());
                    return;
                }
                parts.outbox.reply(caller, (buffer, header) -> encode(
                    new NoticesReadEncoder().wrapAndApplyHeader(buffer, 0, header).callId(caller.callId()), page));
            });
    }

    private static CompletableFuture<ListPage> pageAfter(final ServiceParts parts, final ListKey list, final long after)
    {
        return new FriendLists(parts.store).blockedBy(list.owner())
            .thenCompose((blocked) -> pageWithout(blocked, parts, list, after))
            .exceptionally((error) -> ListPage.refused(FriendRefusal.codeOf(error)));
    }

    /** Leaves out the notices that have arrived before their sender was blocked. An empty page is the last one. */
    private static CompletableFuture<ListPage> pageWithout(
        final Set<Long> blocked, final ServiceParts parts, final ListKey list, final long after)
    {
        return parts.store.page(list, ListRange.after(after, PAGE_ENTRIES)).thenCompose((page) ->
        {
            final List<ListEntry> shown = page.entries().stream()
                .filter((it) -> !blocked.contains(Long.valueOf(fieldsOf(it)[0]))).toList();
            return shown.isEmpty() && page.entries().size() == PAGE_ENTRIES ?
                pageWithout(blocked, parts, list, page.entries().get(PAGE_ENTRIES - 1).number()) :
                Futures.of(new ListPage(page.code(), shown, page.last(), page.seen()));
        });
    }

    private static String[] fieldsOf(final ListEntry notice)
    {
        return new String(notice.contents(), StandardCharsets.UTF_8).split(" ", 3);
    }

    private static int encode(final NoticesReadEncoder reply, final ListPage page)
    {
        final AtomicInteger bytes = new AtomicInteger();
        final List<ListEntry> entries = page.entries().stream()
            .takeWhile((it) -> bytes.addAndGet(it.contents().length) <= PAGE_BYTES_MAX).toList();
        final NoticesReadEncoder.NoticesEncoder notices = reply.noticesCount(entries.size());
        for (final ListEntry entry : entries)
        {
            final String[] parts = fieldsOf(entry);
            notices.next().number(entry.number()).timeMs(entry.timeMs()).sender(Long.parseLong(parts[0])).name(parts[1])
                .contents(parts[2]);
        }
        return reply.limit();
    }
}

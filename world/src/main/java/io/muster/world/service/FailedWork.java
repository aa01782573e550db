package io.muster.world.service;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.match.TextHash;
import io.muster.codecs.world.Owners;
import io.muster.world.store.ListEntry;
import io.muster.world.store.ListKey;
import io.muster.world.store.ListPage;
import io.muster.world.store.ListRange;
import io.muster.world.store.NewEntry;
import io.muster.world.store.Retention;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The list of the failed work of all owners. An entry only names a task, whose document has the truth. A sweep counts
 * the tasks, starts those that a new release may have fixed, and empties the entries of those that are over. The read
 * mark of the list is just before the oldest open entry.
 */
final class FailedWork
{
    private static final ListKey LIST = new ListKey(Owners.ofService("failed-work"), "failed-work");
    private static final Retention RETENTION = new Retention(Integer.MAX_VALUE, Retention.FOR_EVER);

    /** The pause after a sweep. It grows with the entries, so that many failures do not load the store. */
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long PAUSE_PER_ENTRY_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final ServiceParts parts;

    private CompletableFuture<Integer> sweep = Futures.of(0);
    private long sweptRelease;
    private long dueNs;
    private int count;

    /**
     * An entry of the list.
     *
     * @param work   null if the task is over, or its database is away.
     * @param isOpen false if the task is over.
     */
    record Listed(ListEntry entry, long owner, StoredTask work, boolean isOpen)
    {
        boolean hasFailed()
        {
            return work != null && work.hasFailed();
        }
    }

    FailedWork(final ServiceParts parts)
    {
        this.parts = parts;
    }

    /** Lists a task once. @return false if the store is away. */
    CompletableFuture<Boolean> add(final long owner, final Task task)
    {
        return parts.store.append(LIST, RETENTION, List.of(new NewEntry(idOf(owner, task), Task.bytesOf(owner))))
            .thenApply((outcome) -> outcome.code() == RefusalCode.NONE);
    }

    private static long idOf(final long owner, final Task task)
    {
        return TextHash.mix(owner) + task.id();
    }

    /** @return the failed tasks of the last sweep. */
    int poll(final long nowNs)
    {
        if (sweep != null && sweep.isDone())
        {
            count = sweep.isCompletedExceptionally() ? count : sweep.join();
            dueNs = nowNs + PAUSE_NS + count * PAUSE_PER_ENTRY_NS;
            sweep = null;
        }
        else if (sweep == null && (nowNs - dueNs >= 0 || sweptRelease != parts.catalog.release()))
        {
            sweptRelease = parts.catalog.release();
            sweep = page(ListRange.NONE).thenCompose((head) ->
                head.seen() == head.last() ? Futures.of(0) : sweepAfter(head.seen(), true));
        }
        return count;
    }

    private CompletableFuture<Integer> sweepAfter(final long after, final boolean isAtMark)
    {
        return read(after).thenCompose((before) ->
        {
            final List<Long> owners = before.stream()
                .filter((it) -> it.hasFailed() && it.work.mayBeFixedBy(parts.catalog.release()))
                .map(Listed::owner).distinct().toList();
            return owners.isEmpty() ? Futures.of(before) :
                Futures.all(owners, parts.due::visit).thenCompose((ignored) -> read(after));
        }).thenCompose((page) ->
        {
            final long leading = isAtMark ? page.stream().takeWhile((it) -> !it.isOpen).count() : 0;
            final int failed = (int)page.stream().filter(Listed::hasFailed).count();
            return (leading > 0 ? parts.store.markSeen(LIST, after + leading) : Futures.DONE)
                .thenCompose((ignored) -> Futures.each(page.stream().skip(leading).toList(), this::emptyIfOver))
                .thenCompose((ignored) -> page.size() < ListRange.ENTRIES_MAX ? Futures.of(0) :
                sweepAfter(after + page.size(), leading == page.size())).thenApply((later) -> failed + later);
        });
    }

    private CompletableFuture<?> emptyIfOver(final Listed it)
    {
        return it.isOpen || it.owner == 0 ? Futures.DONE : parts.store.replace(LIST, it.entry.number(), new byte[0]);
    }

    /** Returns at least some number of failed tasks above an entry, or all. The future fails if a database is away. */
    CompletableFuture<List<Listed>> list(final long after, final int least)
    {
        return page(ListRange.NONE).thenCompose((head) -> read(Math.max(after, head.seen()))).thenCompose((page) ->
        {
            Futures.require(page.stream().anyMatch((it) -> it.isOpen && it.work == null) ?
                RefusalCode.STORE_AWAY : RefusalCode.NONE);
            final List<Listed> failed = page.stream().filter(Listed::hasFailed).toList();
            return failed.size() >= least || page.size() < ListRange.ENTRIES_MAX ? Futures.of(failed) :
                list(page.get(page.size() - 1).entry.number(), least - failed.size())
                .thenApply((later) -> Stream.concat(failed.stream(), later.stream()).toList());
        });
    }

    private CompletableFuture<List<Listed>> read(final long after)
    {
        return page(ListRange.after(after, ListRange.ENTRIES_MAX)).thenCompose((page) ->
        {
            final Map<Long, CompletableFuture<Map<Long, StoredTask>>> byOwner = new HashMap<>();
            final List<CompletableFuture<Listed>> all = page.entries().stream().map((entry) ->
            {
                final long owner = entry.contents().length == 0 ? 0 : Task.read(entry.contents(), Long.class);
                return byOwner.computeIfAbsent(owner, this::workOf).handle((work, away) -> away != null ?
                    new Listed(entry, owner, null, true) :
                    new Listed(entry, owner, work.get(entry.id()), work.containsKey(entry.id())));
            }).toList();
            return Futures.all(all, (it) -> it)
                .thenApply((ignored) -> all.stream().map(CompletableFuture::join).toList());
        });
    }

    private CompletableFuture<Map<Long, StoredTask>> workOf(final long owner)
    {
        return owner == 0 ? Futures.of(Map.of()) : Books.readWithInbox(parts.store, owner).thenApply((books) ->
            books.work().stream().collect(Collectors.toMap((it) -> idOf(owner, it.task()), (it) -> it, (a, b) -> b)));
    }

    private CompletableFuture<ListPage> page(final ListRange range)
    {
        return parts.store.page(LIST, range).thenApply((page) ->
        {
            Futures.require(page.code());
            return page;
        });
    }
}

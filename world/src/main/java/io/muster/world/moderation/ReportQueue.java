package io.muster.world.moderation;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.Owners;
import io.muster.world.link.ReadRefusal;
import io.muster.world.store.ListEntry;
import io.muster.world.store.ListKey;
import io.muster.world.store.ListPage;
import io.muster.world.store.ListRange;
import io.muster.world.store.NewEntry;
import io.muster.world.store.Retention;
import io.muster.world.store.Store;
import io.muster.world.stream.EventPublisher;
import io.muster.world.stream.EventType;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The reports of all players, as one list of the store. The list's read mark is just before the oldest open report, so
 * neither a page of open reports nor the check of the limit reads what moderators have finished. A future fails with a
 * {@link ReadRefusal}.
 */
public final class ReportQueue
{
    /** Reports from the oldest open report on. A further report is refused with REPORTS_FULL. */
    static final int WAITING_MAX = 10_000;
    static final ListKey LIST = new ListKey(Owners.ofService("reports"), "reports");
    static final Retention RETENTION = new Retention(2 * WAITING_MAX, TimeUnit.DAYS.toMillis(90));

    private final Store store;
    private final EventPublisher events;

    public ReportQueue(final Store store, final EventPublisher events)
    {
        this.store = store;
        this.events = events;
    }

    /** Adds a report, unless the queue has one with the same id. @return the number of the report. */
    CompletableFuture<Long> add(final long id, final Report report)
    {
        return page(ListRange.after(0, 1)).thenCompose((head) ->
        {
            final long expired = head.entries().isEmpty() ? head.last() : head.entries().get(0).number() - 1;
            require(head.last() - Math.max(head.seen(), expired) < WAITING_MAX, RefusalCode.REPORTS_FULL);
            return store.append(LIST, RETENTION, List.of(new NewEntry(id, report.toBytes()))).thenApply((outcome) ->
            {
                require(outcome.code() == RefusalCode.NONE, outcome.code());
                final long number = outcome.entries().get(0).number();
                if (outcome.isChanged())
                {
                    events.emit(EventType.MESSAGE_REPORTED, keyOf(report), number, report.accountId(),
                        report.reporterId(), report.channel(), report.number());
                }
                return number;
            });
        });
    }

    /** Returns the reports above a number, the oldest first, as the admin API lists them. */
    public CompletableFuture<ObjectNode> list(final long after, final int reportsMax, final boolean isOpenOnly)
    {
        final ObjectNode result = JsonNodeFactory.instance.objectNode();
        result.putArray("items");
        return page(ListRange.NONE).thenCompose((head) ->
            fill(result, isOpenOnly ? Math.max(after, head.seen()) : after, reportsMax, isOpenOnly));
    }

    private CompletableFuture<ObjectNode> fill(
        final ObjectNode result, final long after, final int reportsMax, final boolean isOpenOnly)
    {
        return page(ListRange.after(after, ListRange.ENTRIES_MAX)).thenCompose((page) ->
        {
            final ArrayNode items = result.withArray("items");
            long last = after;
            for (final ListEntry entry : page.entries())
            {
                if (!isOpenOnly || isOpen(entry))
                {
                    if (items.size() == reportsMax)
                    {
                        return CompletableFuture.completedFuture(result.put("next", Long.toString(last)));
                    }
                    items.addObject().put("id", entry.number()).put("reportedMs", entry.timeMs())
                        .setAll(Report.of(entry).toJson());
                }
                last = entry.number();
            }
            return last == after || last == page.last() ?
                CompletableFuture.completedFuture(result) : fill(result, last, reportsMax, isOpenOnly);
        });
    }

    /** Sets the outcome of a report, also if it has one. The future may fail with REPORT_UNKNOWN. */
    public CompletableFuture<Void> close(final long number, final String outcome)
    {
        return page(ListRange.after(number - 1, 1)).thenCompose((page) ->
        {
            require(!page.entries().isEmpty() && page.entries().get(0).number() == number, RefusalCode.REPORT_UNKNOWN);
            final Report report = Report.of(page.entries().get(0));
            return store.replace(LIST, number, report.with(outcome).toBytes()).thenCompose((replaced) ->
            {
                require(replaced.code() == RefusalCode.NONE, replaced.code());
                if (!report.outcome().equals(outcome))
                {
                    events.emit(EventType.REPORT_CLOSED, keyOf(report), number, report.accountId(), outcome);
                }
                return markClosed(page.seen());
            });
        });
    }

    /** Moves the read mark to the oldest open report. */
    private CompletableFuture<Void> markClosed(final long seen)
    {
        return page(ListRange.after(seen, ListRange.ENTRIES_MAX)).thenCompose((page) ->
        {
            final long closed = page.entries().stream().takeWhile((entry) -> !isOpen(entry))
                .mapToLong(ListEntry::number).max().orElse(seen);
            return closed == seen ? CompletableFuture.completedFuture(null) :
                store.markSeen(LIST, closed).thenCompose((ignored) -> markClosed(closed));
        });
    }

    private CompletableFuture<ListPage> page(final ListRange range)
    {
        return store.page(LIST, range).thenApply((page) ->
        {
            require(page.code() == RefusalCode.NONE, page.code());
            return page;
        });
    }

    private static boolean isOpen(final ListEntry entry)
    {
        return Report.of(entry).outcome().equals(Report.OPEN);
    }

    private static String keyOf(final Report report)
    {
        return "account/" + report.accountId();
    }

    private static void require(final boolean holds, final RefusalCode otherwise)
    {
        if (!holds)
        {
            throw new ReadRefusal(otherwise);
        }
    }
}

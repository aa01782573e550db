package io.muster.world.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.world.couchbase.CouchbaseBucket;
import io.muster.world.sql.DatabaseException;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * Runs one operation on the documents of its owner in Couchbase.
 * <p>
 * One document holds the owner's whole state, so one compare-and-set commits a write with its mark and its ledger
 * entries. To bound that document, a write first copies old entries and marks into documents of their own, and its
 * compare-and-set then drops them. Only committed rows are copied. So a copy is right even if its writer loses the
 * compare-and-set or crashes, and every row is in at least one place at all times.
 */
final class CouchbaseOwner
{
    /** Entries of a page of the ledger. Each write moves all full pages out of the owner's document. */
    static final int PAGE_ENTRIES = 64;

    /** More than the pages that the largest call of a service leaves to the next write. */
    private static final int MOVED_PAGES_MAX = 40;
    /** Marks of seats, operators and match nodes that a write leaves in the owner's document beside its own. */
    static final int MARKS_KEPT = 32;

    private static final String UNQUEUED = "unqueued";
    /** The time with which the owner is in the index of expiring entries. */
    private static final String PURGE_MS = "purgeMs";
    private static final String IS_HOLDER = "isHolder";

    private final Map<String, CouchbaseList> lists = new TreeMap<>();
    private final CouchbaseBackend backend;
    private final CouchbaseBucket bucket;
    private final CouchbaseEventQueue events;
    private final Operation<?> operation;
    /** The events of ledger entries that may not be in the queues yet. They are committed with their entries. */
    private final List<String> unqueued = new ArrayList<>();

    private OwnerRows rows;
    private long cas;
    /** The pages that have left the owner's document. For a tombstone: all pages that may exist. */
    private long pages;
    private long purgeMs;
    private boolean isHolder;
    private boolean hasMovedMarks;
    private boolean hasCopiedEntries;
    private long firstPageCopied = Long.MAX_VALUE;

    CouchbaseOwner(final CouchbaseBackend backend, final Operation<?> operation)
    {
        this.backend = backend;
        this.operation = operation;
        events = backend.events;
        bucket = backend.bucket;
    }

    void run()
    {
        CouchbaseBucket.untilUndisturbed("owner " + operation.owner, () ->
        {
            load();
            final OwnerChanges changes = operation.apply(rows);
            return changes == null || save(changes);
        });
        if (rows.head.isErased() && operation.kind.isWrite())
        {
            removePages();
            removeListEntries();
        }
        queueEvents();
    }

    /** Drops the expired entries that an owner's document holds. If a write is first, the next round tries again. */
    static void purge(final CouchbaseBucket bucket, final long owner, final long nowMs)
    {
        final CouchbaseBucket.Versioned stored = bucket.get(keyOf(owner));
        final ObjectNode json = (ObjectNode)stored.json();
        long nextMs = Long.MAX_VALUE;
        for (final Map.Entry<String, JsonNode> part : json.path("lists").properties())
        {
            final CouchbaseList list = new CouchbaseList(bucket, new ListKey(owner, part.getKey()), part.getValue());
            list.dropEntries(nowMs);
            part.setValue(list.toJson());
            nextMs = Math.min(nextMs, list.firstExpiryMs());
        }
        bucket.set(keyOf(owner), stored.cas(),
            nextMs == Long.MAX_VALUE ? json.without(PURGE_MS) : json.put(PURGE_MS, nextMs));
    }

    static long purgeMsOf(final JsonNode json)
    {
        return json.path(PURGE_MS).asLong(Long.MAX_VALUE);
    }

    /** A write is confirmed only after this step, so its repeat finishes the step after a crash. */
    private void queueEvents()
    {
        if (unqueued.isEmpty() || !operation.kind.isWrite() || events.outlets.sinks().isEmpty())
        {
            return;
        }
        events.append(unqueued, operation.nowMs);
        final CouchbaseBucket.Versioned stored = bucket.get(ownerKey());
        // If another write is in between, that write queues these events again, and removes them.
        if (stored.json() instanceof ObjectNode json && unqueued.equals(unqueuedOf(json)))
        {
            bucket.set(ownerKey(), stored.cas(), json.without(UNQUEUED));
        }
    }

    private static List<String> unqueuedOf(final JsonNode json)
    {
        return json == null ? List.of() : json.path(UNQUEUED).valueStream().map(JsonNode::asText).toList();
    }

    private void load()
    {
        final CouchbaseBucket.Versioned stored = bucket.get(ownerKey());
        final JsonNode json = stored.json();
        cas = stored.cas();
        rows = json == null ? new OwnerRows() : OwnerJson.rowsOf(json);
        pages = json == null ? 0 : json.required("pages").asLong();
        hasMovedMarks = json != null && json.required("hasMovedMarks").asBoolean();
        purgeMs = json == null ? Long.MAX_VALUE : purgeMsOf(json);
        isHolder = json != null && json.path(IS_HOLDER).asBoolean();
        unqueued.clear();
        unqueued.addAll(unqueuedOf(json));
        lists.clear();
        if (json != null)
        {
            json.path("lists").properties().forEach((it) -> lists.put(it.getKey(), listOf(it.getKey(), it.getValue())));
        }

        final OwnerQuery query = operation.query();
        if (!rows.head.isErased())
        {
            if (hasMovedMarks)
            {
                query.writers().forEach((writer) -> rows.marks.computeIfAbsent(writer, this::loadMark));
            }
            if (query.entriesMax() > 0 && query.beforeEntry() > 1)
            {
                loadPages(Math.min(query.beforeEntry() - 1, rows.head.entries()), query.entriesMax());
            }
            if (query.list() != null && lists.containsKey(query.list().name()))
            {
                rows.lists.put(query.list().name(), lists.get(query.list().name()).load(query.list(), operation.nowMs));
            }
        }
    }

    private CouchbaseList listOf(final String name, final JsonNode json)
    {
        return new CouchbaseList(bucket, new ListKey(operation.owner, name), json);
    }

    private Mark loadMark(final long writer)
    {
        final JsonNode json = bucket.get(markKey(writer)).json();
        return json == null ? null : OwnerJson.markOf(json);
    }

    private void loadPages(final long newestEntry, final int entriesMax)
    {
        final long lastPage = Math.min(pages - 1, (newestEntry - 1) / PAGE_ENTRIES);
        for (long page = Math.max(0, newestEntry - entriesMax) / PAGE_ENTRIES; page <= lastPage; page++)
        {
            final JsonNode json = bucket.get(pageKey(page)).json();
            if (json == null)
            {
                throw new DatabaseException(DatabaseException.Failure.REJECTED, pageKey(page) + " is missing", null);
            }
            rows.ledger.addAll(OwnerJson.entriesOf(json));
        }
    }

    /** All that the compare-and-set relies on is written side by side, so an operation waits for two writes. */
    private boolean save(final OwnerChanges changes)
    {
        final List<Runnable> preparations = new ArrayList<>();
        if (changes.head().isErased())
        {
            pages = rows.head.entries() / PAGE_ENTRIES;
            lists.values().forEach((list) -> list.dropEntries(Long.MAX_VALUE));
        }
        else
        {
            movePages(preparations);
            moveMarks(preparations);
        }
        if (changes.list() != null)
        {
            hasCopiedEntries = true;
            lists.computeIfAbsent(changes.list().name(), (name) -> listOf(name, null))
                .prepare(changes.list(), operation.nowMs, preparations);
        }
        enterIndexes(changes, preparations);
        bucket.inParallel(preparations);
        rows.merge(changes);
        final ObjectNode json = OwnerJson.of(rows).put("pages", pages).put("hasMovedMarks", hasMovedMarks)
            .put(IS_HOLDER, isHolder);
        if (purgeMs != Long.MAX_VALUE)
        {
            json.put(PURGE_MS, purgeMs);
        }
        lists.forEach((name, list) -> json.withObjectProperty("lists").set(name, list.toJson()));
        unqueued.addAll(events.outlets.eventsOf(operation.owner, changes.entries()));
        unqueued.forEach((event) -> json.withArrayProperty(UNQUEUED).add(event));
        return bucket.set(ownerKey(), cas, json);
    }

    private void enterIndexes(final OwnerChanges changes, final List<Runnable> preparations)
    {
        final long dueMs = DueNames.firstMsOf(changes.documents());
        if (dueMs < DueNames.firstMsOf(rows.documents))
        {
            preparations.add(() -> backend.due.enter(operation.owner, dueMs));
        }
        final long expiryMs = lists.values().stream().mapToLong(CouchbaseList::firstExpiryMs).min().orElse(purgeMs);
        if (expiryMs < purgeMs)
        {
            purgeMs = expiryMs;
            preparations.add(() -> backend.expiring.enter(operation.owner, expiryMs));
        }
        if (!isHolder && changes.head().entries() > 0)
        {
            isHolder = true;
            preparations.add(() -> backend.holders.add(operation.owner));
        }
    }

    private void movePages(final List<Runnable> preparations)
    {
        while (rows.ledger.size() >= PAGE_ENTRIES)
        {
            final List<LedgerEntry> page = rows.ledger.subList(0, PAGE_ENTRIES);
            final JsonNode json = OwnerJson.of(page);
            firstPageCopied = Math.min(firstPageCopied, pages);
            // An existing page is replaced, since after a restore it may be from a history that the owner has lost.
            final String key = pageKey(pages++);
            preparations.add(() -> bucket.copy(key, json, Duration.ZERO, (existing) -> false));
            page.clear();
        }
    }

    private void moveMarks(final List<Runnable> preparations)
    {
        for (final Mark mark : rows.marks.values().stream().filter((it) -> !it.isOfPlayer())
            .sorted(Comparator.comparingLong(Mark::timeMs).reversed()).skip(MARKS_KEPT).toList())
        {
            // A slow node must not replace a mark by an earlier one of the same writer.
            preparations.add(() -> bucket.copy(markKey(mark.writer()), OwnerJson.of(mark),
                Duration.ofMillis(Mark.KEPT_MS), (existing) -> OwnerJson.markOf(existing).number() >= mark.number()));
            rows.marks.remove(mark.writer());
            hasMovedMarks = true;
        }
    }

    /**
     * Deletes the pages of an erased owner. A write that overlaps the erasure can copy a page after its deletion. That
     * write then finds the tombstone and deletes the page again; after a crash, the repeat deletes the last pages.
     */
    private void removePages()
    {
        final long first = operation.kind == Operation.Kind.ERASE ?
            0 : Math.min(firstPageCopied, pages - MOVED_PAGES_MAX);
        bucket.inParallel(LongStream.range(Math.max(0, first), pages)
            .<Runnable>mapToObj((page) -> () -> bucket.remove(pageKey(page))).toList());
    }

    /** A change that has lost its compare-and-set to the erasure may have copied entries after their deletion. */
    private void removeListEntries()
    {
        if (operation.kind == Operation.Kind.ERASE || hasCopiedEntries)
        {
            lists.values().forEach(CouchbaseList::removeCopies);
        }
    }

    private String ownerKey()
    {
        return keyOf(operation.owner);
    }

    static String keyOf(final long owner)
    {
        return "muster:owner:" + owner;
    }

    /** Returns the document of an owner without rows. */
    static JsonNode empty()
    {
        return OwnerJson.of(new OwnerRows()).put("pages", 0).put("hasMovedMarks", false);
    }

    private String pageKey(final long page)
    {
        return pageKeyOf(operation.owner, page);
    }

    static String pageKeyOf(final long owner, final long page)
    {
        return "muster:ledger:" + owner + ":" + page;
    }

    private String markKey(final long writer)
    {
        return "muster:mark:" + operation.owner + ":" + writer;
    }
}

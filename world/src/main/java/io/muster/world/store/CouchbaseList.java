package io.muster.world.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.world.couchbase.CouchbaseBucket;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;

import static io.muster.world.store.OwnerJson.number;

/**
 * One list of an owner in Couchbase, for one attempt of an operation.
 * <p>
 * The owner's document holds the head and the entries of the list's latest change, so one compare-and-set commits that
 * change. The next change first copies these entries into documents of their own, each with a second document that maps
 * its id to its number. As with the ledger, only committed entries are copied, and each is in one place at all times.
 */
final class CouchbaseList
{
    /** A copy outlives its entry by this time, so that the clocks of the servers need not be exact. */
    private static final Duration MARGIN = Duration.ofDays(1);
    private static final int ERASED_AT_ONCE = 256;

    private final ListRows latest = new ListRows();
    private final CouchbaseBucket bucket;
    private final String keySuffix;

    /** Counts the changes, so that a slow node cannot replace a copy by earlier contents. */
    private long revision;
    /** The copies below this number have been deleted. */
    private long firstCopy = 1;

    /** @param json the part of the owner's document, or null for a new list. */
    CouchbaseList(final CouchbaseBucket bucket, final ListKey key, final JsonNode json)
    {
        this.bucket = bucket;
        keySuffix = key.owner() + ":" + key.name() + ":";
        if (json != null)
        {
            revision = number(json, "revision");
            firstCopy = number(json, "firstCopy");
            latest.head = new ListHead(
                number(json, "first"), number(json, "last"), number(json, "seen"), number(json, "expiresMs"));
            json.required("entries").forEach((entry) -> latest.add(entryOf(entry)));
        }
    }

    /** Returns the part of the owner's document. */
    JsonNode toJson()
    {
        final ListHead head = latest.head;
        final ObjectNode json = JsonNodeFactory.instance.objectNode()
            .put("revision", revision).put("firstCopy", firstCopy).put("first", head.first()).put("last", head.last())
            .put("seen", head.seen()).put("expiresMs", Long.toString(head.expiresMs()));
        json.putArray("entries").addAll(latest.entries.values().stream().map(CouchbaseList::jsonOf).toList());
        return json;
    }

    ListRows load(final ListQuery query, final long nowMs)
    {
        final ListRows rows = new ListRows();
        rows.head = latest.head;
        latest.entries.values().forEach(rows::add);
        for (final long id : query.ids())
        {
            final JsonNode pointer = bucket.get(idKey(id)).json();
            final ListEntry entry = pointer == null ? null : read(number(pointer, "number"));
            if (entry != null)
            {
                rows.add(entry);
            }
        }
        if (query.range().entriesMax() > 0)
        {
            loadRange(query.range(), nowMs, rows);
        }
        return rows;
    }

    private void loadRange(final ListRange range, final long nowMs, final ListRows rows)
    {
        long number = range.isAscending() ?
            firstUnexpired(Math.min(range.number(), latest.head.last()) + 1, nowMs) :
            Math.min(range.number() - 1, latest.head.last());
        for (int i = 0; i < range.entriesMax(); i++)
        {
            final ListEntry entry = read(number);
            if (entry == null)
            {
                return;
            }
            rows.add(entry);
            number += range.isAscending() ? 1 : -1;
        }
    }

    /** Entries expire in their order, so a binary search finds the first that has not. The first probe often does. */
    private long firstUnexpired(final long from, final long nowMs)
    {
        long low = Math.max(from, latest.head.first());
        long high = latest.head.last() + 1;
        for (long probe = low; low < high; probe = (low + high) / 2)
        {
            final ListEntry entry = read(probe);
            if (entry == null || entry.expiresMs() <= nowMs)
            {
                low = probe + 1;
            }
            else
            {
                high = probe;
            }
        }
        return low;
    }

    private ListEntry read(final long number)
    {
        if (number < latest.head.first() || number > latest.head.last() || latest.entries.containsKey(number))
        {
            return latest.entries.get(number);
        }
        final JsonNode json = bucket.get(entryKey(number)).json();
        return json == null ? null : entryOf(json);
    }

    /**
     * Applies a change, and adds the writes that must precede its commit: they copy the committed entries, and delete
     * the copies that an earlier change has dropped.
     */
    void prepare(final ListChanges changes, final long nowMs, final List<Runnable> writes)
    {
        final long copied = revision++;
        for (final ListEntry entry : latest.entries.values())
        {
            final Duration lifetime = entry.expiresMs() == Retention.FOR_EVER ? Duration.ZERO :
                MARGIN.plusMillis(Math.max(0, entry.expiresMs() - nowMs));
            // A copy with another id is from a history that the owner has lost by a restore.
            writes.add(() -> bucket.copy(entryKey(entry.number()), jsonOf(entry).put("revision", copied), lifetime,
                (existing) -> number(existing, "id") == entry.id() && number(existing, "revision") >= copied));
            writes.add(() -> bucket.copy(
                idKey(entry.id()), JsonNodeFactory.instance.objectNode().put("number", entry.number()), lifetime,
                (existing) -> number(existing, "number") == entry.number()));
        }
        writes.addAll(removalsBelow(latest.head.first()));
        latest.entries.clear();
        latest.merge(changes);
    }

    /** Returns the time at which the first of the entries in the owner's document expires. */
    long firstExpiryMs()
    {
        return latest.entries.values().stream().mapToLong(ListEntry::expiresMs).min().orElse(Retention.FOR_EVER);
    }

    /** Drops the entries of the owner's document that expire until a time. The numbers stay. */
    void dropEntries(final long untilMs)
    {
        latest.entries.values().removeIf((entry) -> entry.expiresMs() <= untilMs);
    }

    /** Deletes the copies of an erased list. */
    void removeCopies()
    {
        while (firstCopy <= latest.head.last())
        {
            bucket.inParallel(removalsBelow(Math.min(firstCopy + ERASED_AT_ONCE, latest.head.last() + 1)));
        }
    }

    /** A crash may leave the document of an id alone, which has only the number of a dropped entry. */
    private List<Runnable> removalsBelow(final long end)
    {
        final List<Runnable> removals = new ArrayList<>();
        final List<String> keys = LongStream.range(firstCopy, end).mapToObj(this::entryKey).toList();
        bucket.getAll(keys).stream().filter(Objects::nonNull).forEach((json) ->
        {
            final long id = number(json, "id");
            // The id may have been appended again since its entry was dropped.
            if (latest.entries.values().stream().noneMatch((entry) -> entry.id() == id))
            {
                removals.add(() -> bucket.remove(idKey(id)));
            }
            removals.add(() -> bucket.remove(entryKey(number(json, "number"))));
        });
        firstCopy = Math.max(firstCopy, end);
        return removals;
    }

    /** Numbers with 64 significant bits are texts, because tools that read JSON would round them. */
    private static ObjectNode jsonOf(final ListEntry entry)
    {
        return JsonNodeFactory.instance.objectNode()
            .put("number", entry.number()).put("id", Long.toString(entry.id())).put("timeMs", entry.timeMs())
            .put("expiresMs", Long.toString(entry.expiresMs())).put("contents", entry.contents());
    }

    private static ListEntry entryOf(final JsonNode json)
    {
        return new ListEntry(number(json, "number"), number(json, "id"), number(json, "timeMs"),
            number(json, "expiresMs"), Base64.getDecoder().decode(json.required("contents").asText()));
    }

    private String entryKey(final long number)
    {
        return "muster:entry:" + keySuffix + number;
    }

    private String idKey(final long id)
    {
        return "muster:entry-id:" + keySuffix + id;
    }
}

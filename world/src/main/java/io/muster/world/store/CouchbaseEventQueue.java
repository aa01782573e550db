package io.muster.world.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.world.couchbase.CouchbaseBucket;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The queues of events in Couchbase, which cannot list documents. The rows of a sink are documents with consecutive
 * numbers, and the first writer that inserts a number has it. A cursor names the last row that was removed.
 * <p>
 * The cursor moves before rows are deleted. So a writer that has inserted the number of a deleted row finds the cursor
 * at or beyond that number, and tries again.
 */
final class CouchbaseEventQueue implements EventQueue
{
    private static final int PEEKED_ROWS_MAX = 128;

    /** The events of all threads that wait for their turn, so that one row takes them together. */
    private final Queue<String> waiting = new ConcurrentLinkedQueue<>();

    /** The last row that this node has seen of each sink, at which the search for the end begins. */
    private final Map<String, Tally> knownEnds = new ConcurrentHashMap<>();
    private final CouchbaseBucket bucket;
    final EventOutlets outlets;

    /** The number of a row, with the events and bytes of all rows up to that row. */
    private record Tally(long row, long events, long bytes)
    {
        static Tally of(final JsonNode json)
        {
            return json == null ? new Tally(0, 0, 0) :
                new Tally(json.path("row").asLong(), json.path("events").asLong(), json.path("bytes").asLong());
        }

        ObjectNode toJson()
        {
            return JsonNodeFactory.instance.objectNode().put("row", row).put("events", events).put("bytes", bytes);
        }
    }

    CouchbaseEventQueue(final CouchbaseBucket bucket, final EventOutlets outlets)
    {
        this.bucket = bucket;
        this.outlets = outlets;
    }

    @Override
    public void append(final List<String> events, final long nowMs)
    {
        waiting.addAll(events);
        appendWaiting(nowMs);
    }

    /** Events stay after a failure, since their threads may still wait. The store stops its callers in an outage. */
    private synchronized void appendWaiting(final long nowMs)
    {
        final List<String> events = List.copyOf(waiting);
        for (final List<String> row : EventOutlets.rowsOf(events))
        {
            outlets.sinks().forEach((sink) -> appendRow(sink, row, nowMs));
        }
        events.forEach((appended) -> waiting.remove());
    }

    private void appendRow(final String sink, final List<String> events, final long nowMs)
    {
        final String lines = String.join("\n", events);
        while (true)
        {
            final Tally end = endOf(sink, cursorOf(sink));
            final Tally next = new Tally(end.row + 1, end.events + events.size(), end.bytes + lines.length());
            final JsonNode row = next.toJson().put("timeMs", nowMs).put("lines", lines);
            if (bucket.set(rowKey(sink, next.row), CouchbaseBucket.ABSENT, row))
            {
                if (cursorOf(sink).row < next.row)
                {
                    knownEnds.put(sink, next);
                    return;
                }
                bucket.remove(rowKey(sink, next.row));
            }
        }
    }

    /** Searches the last row in steps that double while they find a row, and are halved while they find none. */
    private Tally endOf(final String sink, final Tally cursor)
    {
        final Tally known = knownEnds.getOrDefault(sink, cursor);
        Tally end = known.row > cursor.row ? known : cursor;
        for (long step = 1; step > 0; )
        {
            final JsonNode row = bucket.get(rowKey(sink, end.row + step)).json();
            end = row == null ? end : Tally.of(row);
            step = row == null ? step / 2 : step * 2;
        }
        return end;
    }

    @Override
    public List<EventRow> peek(final String sink, final int bytes)
    {
        final Tally cursor = cursorOf(sink);
        final List<EventRow> rows = new ArrayList<>();
        for (Tally last = cursor; rows.size() < PEEKED_ROWS_MAX && last.bytes - cursor.bytes < bytes; )
        {
            final JsonNode row = bucket.get(rowKey(sink, last.row + 1)).json();
            if (row == null)
            {
                break;
            }
            last = Tally.of(row);
            rows.add(new EventRow(last.row, List.of(row.path("lines").asText().split("\n"))));
        }
        // If another reader has moved the cursor, a row may be that of a late writer, and out of its order.
        return rows.isEmpty() || cursor.equals(cursorOf(sink)) ? rows : List.of();
    }

    @Override
    public void remove(final String sink, final List<EventRow> rows)
    {
        final long last = rows.get(rows.size() - 1).id();
        final JsonNode row = bucket.get(rowKey(sink, last)).json();
        if (row != null)
        {
            bucket.copy(cursorKey(sink), Tally.of(row).toJson(), Duration.ZERO, (it) -> Tally.of(it).row >= last);
            rows.forEach((it) -> bucket.remove(rowKey(sink, it.id())));
        }
    }

    @Override
    public Backlog backlog(final String sink)
    {
        final Tally cursor = cursorOf(sink);
        final JsonNode first = bucket.get(rowKey(sink, cursor.row + 1)).json();
        final Tally end = endOf(sink, cursor);
        return first == null ? Backlog.EMPTY :
            new Backlog(end.events - cursor.events, end.bytes - cursor.bytes, first.path("timeMs").asLong());
    }

    private Tally cursorOf(final String sink)
    {
        return Tally.of(bucket.get(cursorKey(sink)).json());
    }

    private static String cursorKey(final String sink)
    {
        return "muster:events:" + sink;
    }

    private static String rowKey(final String sink, final long row)
    {
        return cursorKey(sink) + ":" + row;
    }
}

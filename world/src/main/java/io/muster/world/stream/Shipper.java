package io.muster.world.stream;

import io.muster.node.error.ErrorCode;
import io.muster.world.sql.DatabaseException;
import io.muster.world.store.EventQueue;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Moves the events of one sink from the store to the sink. A batch leaves its queue only when the sink has confirmed
 * it, and the next batch of that queue waits until then. So two nodes that ship at once cause repeats, but neither a
 * loss nor another order.
 */
final class Shipper
{
    /** A batch takes no further row beyond this length. */
    static final int BATCH_BYTES = 256 << 10;

    /** After a batch of so many events the next one follows at once. Smaller ones wait, to spare the store. */
    private static final int BUSY_EVENTS = 100;
    static final long IDLE_MS = 200;
    /** The pause after five seconds without events. Other nodes append too, so nothing can wake this one. */
    static final long REST_MS = 1_000;
    private static final int IDLE_PAUSES_MAX = 25;
    static final long RETRY_MAX_MS = 5_000;
    /** Different reasons of one outage that the log gets. The status always has the latest. */
    private static final int REASONS_LOGGED_MAX = 8;

    private final EventSink sink;
    private final Supplier<List<EventQueue>> queues;
    private final long queueBytesMax;
    private final Consumer<String> warnings;
    private final Map<EventQueue, EventQueue.Backlog> backlogs = new ConcurrentHashMap<>();
    private final Map<EventQueue, Delivery> unconfirmed = new HashMap<>();

    private long retryMs = IDLE_MS;
    private long idlePauses;
    private int reasonsLogged;
    private volatile long delivered;
    private volatile long failures;
    private volatile String problem;

    /** Rows on their way. A repeat takes no further rows, so that the receiver recognizes the request. */
    private static final class Delivery
    {
        private final List<EventQueue.EventRow> rows;
        private final int eventCount;

        private List<String> left;

        Delivery(final List<EventQueue.EventRow> rows)
        {
            this.rows = rows;
            left = rows.stream().flatMap((row) -> row.events().stream()).toList();
            eventCount = left.size();
        }
    }

    /** @param queues returns those of the shards that are up. */
    Shipper(
        final EventSink sink,
        final Supplier<List<EventQueue>> queues,
        final long queueBytesMax,
        final Consumer<String> warnings)
    {
        this.sink = sink;
        this.queues = queues;
        this.queueBytesMax = queueBytesMax;
        this.warnings = warnings;
    }

    /** Ships a batch of each shard. Blocks. @return the pause before the next call, in milliseconds. */
    long ship()
    {
        try
        {
            boolean hasMore = false;
            for (final EventQueue queue : queues.get())
            {
                hasMore |= ship(queue);
            }

            return hasMore ? 0 : idlePauseMs();
        }
        catch (final IOException ex)
        {
            onFailure(ex);
            retryMs = Math.min(2 * retryMs, RETRY_MAX_MS);
            return retryMs;
        }
    }

    private long idlePauseMs()
    {
        return ++idlePauses > IDLE_PAUSES_MAX ? REST_MS : IDLE_MS;
    }

    /** Returns true if the queue may have more events. */
    private boolean ship(final EventQueue queue) throws IOException
    {
        try
        {
            final List<EventQueue.EventRow> rows = queue.peek(sink.name(), BATCH_BYTES);
            if (rows.isEmpty())
            {
                return false;
            }

            // Rows are missing if another node has shipped them, or if the database has lost them in a failover.
            final Delivery batch = unconfirmed.compute(queue, (same, earlier) ->
                earlier != null && new HashSet<>(rows).containsAll(earlier.rows) ? earlier : new Delivery(rows));
            while (!batch.left.isEmpty())
            {
                final int count = send(batch.left);
                batch.left = batch.left.subList(count, batch.left.size());
                onDelivered(count);
            }

            queue.remove(sink.name(), batch.rows);
            unconfirmed.remove(queue);
            return batch.rows.size() < rows.size() || batch.eventCount >= BUSY_EVENTS;
        }
        catch (final DatabaseException ignored)
        {
            // The store reports its own outages.
            return false;
        }
    }

    /** A library may throw anything at a strange reply, and the next node to ship would get the same reply. */
    private int send(final List<String> events) throws IOException
    {
        try
        {
            return sink.send(events);
        }
        catch (final RuntimeException | LinkageError | StackOverflowError ex)
        {
            throw new IOException(ex.getClass().getSimpleName() + ": " + ex.getMessage(), ex);
        }
    }

    private void onDelivered(final int count)
    {
        if (problem != null)
        {
            warnings.accept("the sink " + sink.name() + " is back");
        }

        problem = null;
        reasonsLogged = 0;
        retryMs = IDLE_MS;
        idlePauses = 0;
        delivered += count;
    }

    private void onFailure(final IOException failure)
    {
        final String reason = failure.getClass() == IOException.class ? failure.getMessage() :
            failure.getClass().getSimpleName() + ": " + failure.getMessage();
        // The text of a reason may contain the id of a request, which differs each time.
        if (problem == null || !problem.equals(reason) && ++reasonsLogged < REASONS_LOGGED_MAX)
        {
            warnings.accept(ErrorCode.SINK_AWAY.code() + " the sink " + sink.name() + " (" + sink.target() +
                ") is away, and its events wait in the store: " + reason);
        }

        problem = reason;
        failures++;
    }

    /** Notes that this node does not ship at present. @return the pause before the next call, in milliseconds. */
    long pause()
    {
        sink.pause();
        unconfirmed.clear();
        problem = null;
        return idlePauseMs();
    }

    /** Measures the queues. Blocks; any thread may call this method. A shard that is away keeps its last figures. */
    void measure()
    {
        for (final EventQueue queue : queues.get())
        {
            try
            {
                backlogs.put(queue, queue.backlog(sink.name()));
            }
            catch (final DatabaseException ignored)
            {
                // The store reports its own outages.
            }
        }
    }

    /** Returns the state at the last measurement. Thread-safe. */
    SinkStatus status(final long nowMs)
    {
        final EventQueue.Backlog sum = backlogs.values().stream().reduce(EventQueue.Backlog.EMPTY,
            EventQueue.Backlog::plus);
        return new SinkStatus(sink.name(), sink.target(), sum.events(), sum.bytes(),
            sum.events() == 0 ? 0 : Math.max(0, nowMs - sum.oldestMs()), sum.bytes() >= queueBytesMax, delivered,
            failures, problem);
    }
}

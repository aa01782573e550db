package io.muster.world.stream;

import io.muster.world.feed.FeedEntry;
import org.agrona.concurrent.EpochClock;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Takes the events of a world node, and hands them to the store in batches and in their order. A batch is repeated
 * until the store has it. Any thread may emit, and no method blocks.
 */
public final class EventPublisher
{
    /** The publisher of a node without sinks, which ignores all events. */
    public static final EventPublisher OFF = new EventPublisher(null, "", () -> 0, () -> {});

    /** Events that wait for the store. Beyond it the node's own events are dropped, counted and announced. */
    static final int WAITING_MAX = 10_000;

    private static final String MASTER = "/muster/master";
    private static final long REPEAT_NS = TimeUnit.SECONDS.toNanos(1);
    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    private final EventIntake store;
    private final String source;
    private final EpochClock clock;
    private final Runnable wake;

    private Batch open = new Batch();
    private Batch closed = new Batch();
    private CompletableFuture<Void> attempt;
    private long attemptNs;
    private long sequence;
    private long dropped;
    private long lostCount;

    /** Events as lines of JSON, and a future that completes when the store has them. */
    private record Batch(List<String> events, CompletableFuture<Void> stored)
    {
        Batch()
        {
            this(new ArrayList<>(), new CompletableFuture<>());
        }
    }

    /**
     * @param source names this run of the node.
     * @param wake   wakes the thread that polls.
     */
    public EventPublisher(
        final EventIntake store,
        final String source,
        final EpochClock clock,
        final Runnable wake)
    {
        this.store = store;
        this.source = source;
        this.clock = clock;
        this.wake = wake;
    }

    /** True if the node has a sink. */
    public boolean isOn()
    {
        return store != null;
    }

    /** True while the queue of a sink is at its limit, so that the events of games must wait. */
    boolean isFull()
    {
        return isOn() && store.isFull();
    }

    /**
     * Emits an event of this node. It is lost if the node crashes before the store has it.
     *
     * @param key    such as {@code account/7}.
     * @param values of the fields of the type, in their order; null leaves a field out.
     */
    public void emit(final EventType type, final String key, final Object... values)
    {
        if (isOn())
        {
            addOwn(type, key, type.data(values));
        }
    }

    /**
     * Emits the one event of an entry of the feed. The entry is not acknowledged before the store has the event.
     *
     * @return a completed future, because the next entry need not wait.
     */
    public CompletableFuture<Void> emit(
        final FeedEntry entry, final EventType type, final String key, final Object... values)
    {
        if (isOn())
        {
            add(new CloudEvent(MASTER, entry.number(), entry.timeMs(), type, key, type.data(values), true));
        }

        return DONE;
    }

    /** Returns an event as a line for {@link #emitLines}. Its sequence may go back when a backup is restored. */
    public static String lineOf(
        final String ownSource,
        final long number,
        final long timeMs,
        final EventType type,
        final String key,
        final Object... values)
    {
        return new CloudEvent(ownSource, number, timeMs, type, key, type.data(values), true).toJson();
    }

    /** Emits events that the caller keeps until the future completes, which is when the store has them. */
    public synchronized CompletableFuture<Void> emitLines(final List<String> lines)
    {
        open.events.addAll(lines);
        final CompletableFuture<Void> stored = stored();
        wake.run();
        return stored;
    }

    /** Emits the deletion of an account, as {@link #emitOnce} does. */
    public CompletableFuture<Void> emitDeletion(final long accountId, final long deletedMs)
    {
        return emitOnce(
            "/muster/deletion/" + accountId, deletedMs, EventType.ACCOUNT_DELETED, "account/" + accountId, accountId);
    }

    /**
     * Emits an event with a source of its own, so that every node and every repeat emit the same event.
     *
     * @return a future that completes when the store has the event.
     */
    public synchronized CompletableFuture<Void> emitOnce(
        final String ownSource, final long timeMs, final EventType type, final String key, final Object... values)
    {
        add(new CloudEvent(ownSource, 1, timeMs, type, key, type.data(values), true));
        return stored();
    }

    private synchronized void addOwn(final EventType type, final String key, final Map<String, Object> data)
    {
        sequence++;
        if (dropped > 0 || open.events.size() >= WAITING_MAX)
        {
            dropped++;
        }
        else
        {
            add(new CloudEvent(source, sequence, clock.time(), type, key, data));
        }
    }

    /** Adds an event whose source bounds the number of those that wait. */
    synchronized void add(final CloudEvent event)
    {
        if (isOn())
        {
            lostCount += event.type() == EventType.EVENTS_LOST ? (Long)event.data().get("count") : 0;
            open.events.add(event.toJson());
            wake.run();
        }
    }

    /** Returns the number of lost events that this node has announced, for all sources. */
    synchronized long lostCount()
    {
        return lostCount;
    }

    /** Returns a future that completes when the store has all events that were emitted so far. It never fails. */
    public synchronized CompletableFuture<Void> stored()
    {
        return !open.events.isEmpty() ? open.stored : !closed.events.isEmpty() ? closed.stored : DONE;
    }

    /** Starts or repeats a write to the store. Only the agent calls this method. @return work done. */
    public int poll(final long nowNs)
    {
        if (!isOn() || attempt != null && !attempt.isDone())
        {
            return 0;
        }

        final boolean hasFailed = attempt != null && attempt.isCompletedExceptionally();
        if (hasFailed ? nowNs - attemptNs < REPEAT_NS : !closeBatch())
        {
            return 0;
        }

        final Batch batch = closed;
        attemptNs = nowNs;
        attempt = store.append(batch.events).thenRun(() -> batch.stored.complete(null));
        attempt.whenComplete((result, error) -> wake.run());
        return 1;
    }

    /** Makes the open batch the next to be stored. @return false if it is empty. */
    private synchronized boolean closeBatch()
    {
        if (open.events.isEmpty())
        {
            return false;
        }

        if (dropped > 0)
        {
            add(CloudEvent.ofGap(source, ++sequence, clock.time(), "buffer-full", dropped));
            dropped = 0;
        }

        closed = open;
        open = new Batch();
        return true;
    }
}

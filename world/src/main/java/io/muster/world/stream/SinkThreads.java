package io.muster.world.stream;

import io.muster.codecs.world.Owners;
import io.muster.node.Await;
import io.muster.node.metrics.MetricsText;
import io.muster.world.store.DatabaseStore;
import io.muster.world.store.EventOutlets;
import io.muster.world.store.LedgerEntry;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.EpochClock;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The event stream of one world node: its sinks, and the threads that append to the queues, ship them and measure
 * them. A node without a sink starts no thread.
 */
public final class SinkThreads implements EventIntake, AutoCloseable
{
    private static final long MEASURE_MS = 1_000;

    /** A long queue takes long to measure, and may take only a tenth of a thread's time. */
    private static final int MEASURE_PAUSE_FACTOR = 10;
    private static final long STOP_WAIT_MS = 1_000;

    private final List<Shipper> shippers = new ArrayList<>();
    private final List<EventSink> sinks;
    private final long queueBytesMax;
    private final int nodeId;
    private final EpochClock clock;
    private final ScheduledThreadPoolExecutor threads;

    private DatabaseStore store;
    private EventPublisher publisher = EventPublisher.OFF;
    private BooleanSupplier isShipping = () -> false;

    /** @throws io.muster.node.error.CodedException if a sink cannot be created. */
    public SinkThreads(final StreamSettings settings, final int nodeId, final EpochClock clock)
    {
        this.nodeId = nodeId;
        this.clock = clock;
        sinks = settings.createSinks(nodeId, clock);
        queueBytesMax = settings.queueBytesMax;
        threads = new ScheduledThreadPoolExecutor(sinks.size() + 2, (task) ->
        {
            final Thread thread = new Thread(task, "events");
            thread.setDaemon(true);
            return thread;
        });
        threads.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    /** Returns what the store needs to queue the events of its ledger. */
    public EventOutlets outlets()
    {
        return new EventOutlets(sinks.stream().map(EventSink::name).toList(), SinkThreads::ledgerEvent);
    }

    private static String ledgerEvent(final long owner, final LedgerEntry entry)
    {
        final long guildId = Owners.guildIdOf(owner);
        final boolean isShared = Owners.isShared(owner);
        final String key = guildId != 0 ? "guild/" + guildId : (isShared ? "shared/" : "account/") + owner;
        return new CloudEvent("/muster/ledger/" + key, entry.entry(), entry.timeMs(), EventType.LEDGER_POSTED, key,
            EventType.LEDGER_POSTED.data(isShared ? null : owner, EventType.unlessZero(guildId), entry.entry(),
                entry.asset(), entry.delta(), entry.balance(), entry.counterAccount(), entry.reason(),
                EventType.unlessZero(Math.max(0, entry.instanceId())), EventType.unlessZero(entry.callId())), true)
            .toJson();
    }

    /**
     * Connects the stream to a store that has the {@link #outlets}.
     *
     * @param wake wakes the agent's thread.
     * @return the publisher for the features of the node.
     */
    public EventPublisher connect(final DatabaseStore newStore, final Runnable wake, final Consumer<String> warnings)
    {
        store = newStore;
        sinks.forEach((sink) -> shippers.add(new Shipper(sink, store::eventQueues, queueBytesMax, warnings)));
        if (!sinks.isEmpty())
        {
            publisher = new EventPublisher(this, "/muster/world/" + nodeId + "/" + clock.time(), clock, wake);
        }

        return publisher;
    }

    /** Starts the threads. @param isShipper true while this node is the one that ships. */
    public void start(final BooleanSupplier isShipper, final ErrorHandler onFailure)
    {
        isShipping = isShipper;
        for (final Shipper shipper : shippers)
        {
            repeat(() -> isShipping.getAsBoolean() ? shipper.ship() : shipper.pause(), 0, onFailure);
        }

        if (!shippers.isEmpty())
        {
            repeat(this::measure, 0, onFailure);
        }
    }

    /** Runs a step again and again. @param step returns the pause after it, in milliseconds. */
    private void repeat(final LongSupplier step, final long pauseMs, final ErrorHandler onFailure)
    {
        threads.schedule(() ->
        {
            try
            {
                repeat(step, step.getAsLong(), onFailure);
            }
            catch (final RuntimeException | Error ex)
            {
                if (!threads.isShutdown())
                {
                    onFailure.onError(ex);
                }
            }
        }, pauseMs, TimeUnit.MILLISECONDS);
    }

    private long measure()
    {
        final long startNs = System.nanoTime();
        shippers.forEach(Shipper::measure);
        return Math.max(MEASURE_MS, MEASURE_PAUSE_FACTOR * TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs));
    }

    @Override
    public CompletableFuture<Void> append(final List<String> events)
    {
        return CompletableFuture.runAsync(() -> store.appendEvents(events), threads);
    }

    @Override
    public boolean isFull()
    {
        return status().stream().anyMatch(SinkStatus::isFull);
    }

    /** True while this node is the one that ships. Thread-safe. */
    public boolean isShipping()
    {
        return !sinks.isEmpty() && isShipping.getAsBoolean();
    }

    /** Returns the state of each sink, without asking the store. Thread-safe. */
    public List<SinkStatus> status()
    {
        return shippers.stream().map((shipper) -> shipper.status(clock.time())).toList();
    }

    /** Returns the number of lost events that this node has announced. Thread-safe. */
    public long lostCount()
    {
        return publisher.lostCount();
    }

    /** Adds the metrics of the stream. */
    public void writeTo(final MetricsText text)
    {
        for (final SinkStatus sink : status())
        {
            text.metric("muster_events_waiting", "events in the store that a sink has not confirmed")
                .add(sink.waiting(), "sink", sink.sink());
            text.metric("muster_events_queue_ratio", "size of these events as a share of events.queueMax")
                .add((double)sink.waitingBytes() / queueBytesMax, "sink", sink.sink());
            text.metric("muster_events_behind_seconds", "time for which the oldest of these events has waited")
                .add(sink.behindMs() / 1e3, "sink", sink.sink());
            text.metric("muster_events_delivered_total", "events that this node has delivered, repeats included")
                .add(sink.delivered(), "sink", sink.sink());
            text.metric("muster_events_failures_total", "batches that a sink has not confirmed")
                .add(sink.failures(), "sink", sink.sink());
        }

        if (!sinks.isEmpty())
        {
            text.metric("muster_events_lost_total", "lost events that this node has announced").add(lostCount());
        }
    }

    /** Waits a bounded time until the store has the events of this node. The agent must still run. */
    public void awaitStored()
    {
        final CompletableFuture<Void> stored = publisher.stored();
        Await.within(STOP_WAIT_MS, stored::isDone);
    }

    /** Gives a batch that is under way a moment to be confirmed, which spares the sink a repeat. */
    @Override
    public void close()
    {
        threads.shutdown();
        Await.within(STOP_WAIT_MS, threads::isTerminated);
        threads.shutdownNow();
        CloseHelper.closeAll(sinks);
    }
}

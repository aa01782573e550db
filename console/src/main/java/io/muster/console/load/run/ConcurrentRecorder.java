package io.muster.console.load.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.muster.bots.PlayerSimulationSettings;
import io.muster.bots.load.LoadCount;
import io.muster.bots.load.LoadInterval;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.operate.OperationClient;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Records a run: the intervals of the players, and each node's status page once a second. Each node has a thread, so
 * one that does not reply delays no other. The players never wait for the lock.
 */
public final class ConcurrentRecorder implements AutoCloseable
{
    /** The name under which the processor time of this process is recorded. */
    public static final String GENERATOR = "bots";

    /** Later marks are dropped. */
    private static final int MARKS_MAX = 1_000;
    private static final long SECOND_MS = 1_000;
    private static final long SAMPLE_AT_MS = 500;
    private static final long CLOSE_MS = 10_000;

    private final LoadTimeline timeline = new LoadTimeline();
    private final List<RunMark> marks = new ArrayList<>();
    private final ScheduledThreadPoolExecutor threads =
        new ScheduledThreadPoolExecutor(1, new ThreadPoolExecutor.DiscardPolicy());
    private LocalCluster cluster;
    private long startMs;

    /**
     * Starts to record.
     *
     * @param players  settings of a simulation that has not been created yet; they receive a listener.
     * @param observed the servers, or null if their status pages are unknown.
     */
    public void start(final PlayerSimulationSettings players, final LocalCluster observed)
    {
        cluster = observed;
        startMs = System.currentTimeMillis();
        final List<LocalNode> nodes = cluster == null ? List.of() : cluster.nodes();
        threads.setCorePoolSize(nodes.size() + 1);
        players.intervals = (interval) -> threads.execute(() -> add(interval));
        nodes.forEach((node) -> sample(node.name(), () -> cluster.page(node, "/status")));
        sample(GENERATOR, () -> Optional.of(JsonNodeFactory.instance.objectNode().put("process_cpu_ms_total",
            ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toMillis())));
    }

    private void sample(final String node, final Supplier<Optional<JsonNode>> page)
    {
        schedule(new NodeSampler(node, this), page);
    }

    /** Reads the page in the middle of a second, so that each second has one sample in spite of jitter. */
    private void schedule(final NodeSampler sampler, final Supplier<Optional<JsonNode>> page)
    {
        final Runnable read = () ->
        {
            final long requestMs = System.currentTimeMillis();
            sampler.onPage(page.get(), requestMs, System.currentTimeMillis());
            schedule(sampler, page);
        };
        final long delayMs = SECOND_MS - (System.currentTimeMillis() - SAMPLE_AT_MS) % SECOND_MS;
        threads.schedule(read, delayMs, TimeUnit.MILLISECONDS);
    }

    private void add(final LoadInterval interval)
    {
        add(interval.epochS(), Measurements.of(interval));
        if (interval.counts().containsKey(LoadCount.STORMS))
        {
            mark(TimeUnit.SECONDS.toMillis(interval.epochS()), "all players reconnect");
        }
    }

    /** Adds the measurements of one second. */
    public synchronized void add(final long epochS, final Measurements measurements)
    {
        timeline.add(epochS, measurements);
    }

    /** Marks an event that happens now. */
    public void mark(final String text)
    {
        mark(System.currentTimeMillis(), text);
    }

    synchronized void mark(final long epochMs, final String text)
    {
        if (marks.size() < MARKS_MAX)
        {
            marks.add(new RunMark(epochMs, text));
        }
    }

    /** Stops, and returns the run. The simulation must be closed, and the cluster still running. */
    public LoadRun finish(final String title, final LoadSource source)
    {
        close();
        if (cluster != null)
        {
            markOperations();
        }
        synchronized (this)
        {
            marks.sort(Comparator.comparingLong(RunMark::epochMs));
            return new LoadRun(title, List.of(source), timeline, List.copyOf(marks));
        }
    }

    private void markOperations()
    {
        try
        {
            new OperationClient(cluster).find("", MARKS_MAX).stream().filter((it) -> it.number("beganMs") >= startMs)
                .forEach((it) -> mark(it.number("beganMs"),
                    it.kind() + " " + it.text("target") + " (op-" + it.id() + ", " + it.state() + ")"));
        }
        catch (final CodedException ex)
        {
            mark("operations are not marked: " + ex.getMessage());
        }
    }

    /** Stops the threads, after they have added the last intervals. */
    @Override
    public void close()
    {
        threads.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        threads.shutdown();
        Await.within(CLOSE_MS, threads::isTerminated);
    }
}

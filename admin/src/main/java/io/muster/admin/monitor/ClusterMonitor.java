package io.muster.admin.monitor;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.local.HostsFile;
import io.muster.console.local.LocalCluster;
import io.muster.console.local.NodeStatus;
import io.muster.node.error.CodedException;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/** Reads the cluster every second while a console is open, and every ten seconds otherwise. */
public final class ClusterMonitor implements AutoCloseable
{
    private static final int UNWATCHED_INTERVAL_S = 10;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final ScheduledExecutorService thread =
        Executors.newSingleThreadScheduledExecutor((task) -> new Thread(task, "monitor"));
    private final ClusterReader reader = new ClusterReader();
    private final RateHistory history = new RateHistory();
    private final Timeline timeline = new Timeline();
    private final AtomicReference<ObjectNode> state = new AtomicReference<>(JSON.createObjectNode());
    private final AtomicInteger unwatchedS = new AtomicInteger();
    private final LocalCluster masters;
    private final String hostsFile;
    private ClusterReading previous;

    /** @param hostsFile has the status pages of the nodes; empty: only the masters are read. */
    public ClusterMonitor(final LocalCluster masters, final String hostsFile)
    {
        this.masters = masters;
        this.hostsFile = hostsFile;
        thread.scheduleWithFixedDelay(this::poll, 0, 1, TimeUnit.SECONDS);
    }

    /** Returns the processes whose addresses are known. Operations on nodes report an invalid hosts file. */
    public LocalCluster cluster()
    {
        try
        {
            return hostsFile.isEmpty() ? masters : HostsFile.read(Path.of(hostsFile)).cluster();
        }
        catch (final CodedException ex)
        {
            return masters;
        }
    }

    /** Returns the latest state, which must not be changed. It is empty before the first reading. */
    public ObjectNode state()
    {
        unwatchedS.set(0);
        return state.get();
    }

    /** Returns the rates of a time span that ends now. */
    public ObjectNode rates(final long spanMs)
    {
        return history.series(System.currentTimeMillis(), spanMs);
    }

    /** Returns the events since this process started, newest first. */
    public List<ObjectNode> events()
    {
        return timeline.events();
    }

    private void poll()
    {
        final int seconds = unwatchedS.getAndIncrement();
        try
        {
            if (seconds <= 1 || seconds % UNWATCHED_INTERVAL_S == 0)
            {
                onReading(reader.read(cluster()));
            }
        }
        catch (final RuntimeException ex)
        {
            // An exception would end the schedule. Consoles show that their state is old.
            System.err.println("cannot read the cluster: " + ex);
        }
    }

    private void onReading(final ClusterReading now)
    {
        final RateSample sample = RateSample.between(
            previous == null ? new ClusterReading(0, List.of(), Map.of(), List.of()) : previous, now);
        previous = now;
        history.add(sample);
        timeline.onReading(now, sample);
        final ObjectNode json = JSON.createObjectNode().put("timeMs", now.timeMs()).put("position", now.position())
            .put("replica", now.newest().name()).put("leader", now.leader().map(ProcessReading::name).orElse(null))
            .put("term", now.newest().number(NodeStatus.TERM)).put("failureTolerance", now.failureTolerance());
        final ObjectNode rates = json.putObject("rates");
        RateSample.NAMES.forEach((name) -> rates.put(name, sample.rounded(name)));
        json.putArray("processes").addAll(now.processes().stream().map(ProcessReading::toJson).toList());
        json.putArray("operations").addAll(now.operations());
        state.set(json.set("alerts", JSON.valueToTree(ClusterAlert.of(now))));
    }

    @Override
    public void close()
    {
        thread.shutdownNow();
        reader.close();
    }
}

package io.muster.admin.monitor;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.alert.AlertKind;
import io.muster.node.alert.NodeAlerts;
import io.muster.node.error.CodedException;
import io.muster.node.metrics.MetricsText;
import io.muster.node.thread.DaemonThreads;
import io.muster.operations.find.Replicas;
import io.muster.operations.local.HostsFile;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.local.ProcessKind;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.muster.node.text.PlainJson.JSON;

/** Reads the cluster every second while a console is open, and every ten seconds otherwise. */
public final class ClusterMonitor implements AutoCloseable
{
    private static final int UNWATCHED_INTERVAL_S = 10;

    private final ScheduledExecutorService thread = DaemonThreads.scheduled("monitor");
    private final OperationCounts operations = new OperationCounts();
    private final ClusterReader reader = new ClusterReader(operations);
    private final RateSampler sampler = new RateSampler();
    private final RateHistory history = new RateHistory();
    private final AtomicReference<ObjectNode> state = new AtomicReference<>(JSON.createObjectNode());
    private final AtomicReference<Map<String, List<Long>>> lone = new AtomicReference<>(Map.of());
    private final AtomicInteger unwatchedS = new AtomicInteger();
    private final AtomicReference<LocalCluster> cluster;
    private final LocalCluster masters;
    private final String hostsFile;
    private final Timeline timeline;
    private final NodeAlerts own;
    private final boolean isInServer;
    private LocalCluster listed;
    private boolean hasHostAgents;

    /**
     * @param hostsFile    has the status pages of the nodes; empty: only the masters are read.
     * @param timelineFile keeps the events across restarts; empty: none.
     * @param own          the alerts of this process.
     * @param isInServer   true if this process is a server, whose master has these alerts on its status page.
     */
    public ClusterMonitor(
        final LocalCluster masters,
        final String hostsFile,
        final String timelineFile,
        final NodeAlerts own,
        final boolean isInServer)
    {
        this.own = own;
        this.isInServer = isInServer;
        this.masters = masters;
        listed = masters;
        cluster = new AtomicReference<>(masters);
        this.hostsFile = hostsFile;
        timeline = new Timeline(new TimelineFile(timelineFile), isInServer);
        thread.scheduleWithFixedDelay(this::poll, 0, 1, TimeUnit.SECONDS);
    }

    /** Returns the processes whose addresses are known. */
    public LocalCluster cluster()
    {
        return cluster.get();
    }

    /** Returns the masters for a query. Each costs a timeout if it is silent, so those are left out if possible. */
    public Replicas replicas()
    {
        final Set<String> silent = state.get().path("processes").valueStream()
            .filter((process) -> process.path("status").isEmpty())
            .map((process) -> process.path("name").asText()).collect(Collectors.toSet());
        final List<LocalNode> all = masters.nodes(ProcessKind.MASTER);
        final List<LocalNode> replying = all.stream().filter((master) -> !silent.contains(master.name())).toList();

        return new Replicas(masters, replying.isEmpty() ? all : replying);
    }

    /** Returns the latest state, which must not be changed. It is empty before the first reading. */
    public ObjectNode state()
    {
        unwatchedS.set(0);
        return state.get();
    }

    /** Returns the state as {@link #state} does, for a reader that needs no reading each second. */
    public ObjectNode unwatchedState()
    {
        return state.get();
    }

    /** Returns the rates of a time span that ends now. */
    public ObjectNode rates(final long spanMs)
    {
        return history.series(System.currentTimeMillis(), spanMs);
    }

    /** Returns the events, newest first. */
    public List<ObjectNode> events()
    {
        return timeline.events();
    }

    /** Adds the metrics of operations, drains, standbys, regions and elections. A scrape is no open console. */
    public void writeTo(final MetricsText text)
    {
        operations.writeTo(text);
        state.get().path("processes").valueStream().filter((node) -> node.has("draining")).forEach((node) ->
            text.metric("muster_drain_left", "players, instances or tickets that a draining node still has").add(
            node.path("draining").asBoolean() ? node.path("load").asLong() + node.at("/status/tickets").asLong() : 0,
            "target", node.path("name").asText()));
        final String help = "instances that have lacked their standby for a minute, although another game node is up";
        final Map<String, List<Long>> byCode = lone.get();
        (byCode.isEmpty() ? Map.of("NONE", List.of()) : byCode).forEach((code, ids) ->
            text.metric("muster_standbys_missing", help).add(ids.size(), "code", code));
        RegionReading.writeTo(text, state.get().path("regions"));
        text.metric("muster_election_gap_seconds", "longest wait of a command in the latest election, or NaN")
            .add(timeline.electionGapMs() / 1e3);
    }

    private void poll()
    {
        final int seconds = unwatchedS.getAndIncrement();
        try
        {
            if (seconds <= 1 || seconds % UNWATCHED_INTERVAL_S == 0)
            {
                readHostsFile();
                final ClusterReading now = reader.read(listed);
                cluster.set(reader.withJoined(listed));
                onReading(now);
            }
        }
        catch (final RuntimeException ex)
        {
            // An exception would end the schedule. Consoles show that their state is old.
            if (!thread.isShutdown())
            {
                System.err.println("cannot read the cluster: " + ex);
            }
        }
    }

    /** Raises an alert if the file is invalid. Its last valid content remains in use. */
    private void readHostsFile()
    {
        if (hostsFile.isEmpty())
        {
            return;
        }
        try
        {
            final HostsFile hosts = HostsFile.read(Path.of(hostsFile));
            listed = hosts.cluster();
            cluster.set(reader.withJoined(listed));
            hasHostAgents = hosts.hasAgents();
            own.set(AlertKind.HOSTS_FILE, null);
        }
        catch (final CodedException ex)
        {
            own.set(AlertKind.HOSTS_FILE, ex.getMessage());
        }
    }

    private void onReading(final ClusterReading now)
    {
        final RateSample sample = sampler.sample(now);
        history.add(sample);
        lone.set(now.lone());
        timeline.onReading(now, sample);
        final ObjectNode json = JSON.createObjectNode().put("timeMs", now.timeMs()).put("position", now.position())
            .put("replica", now.newest().name()).put("leader", now.leader().map(ProcessReading::name).orElse(null))
            .put("term", now.newest().number(NodeStatus.TERM)).put("failureTolerance", now.failureTolerance());
        final ObjectNode rates = json.putObject("rates");
        RateSample.NAMES.forEach((name) -> rates.put(name, sample.rounded(name)));
        json.putArray("processes").addAll(now.processes().stream().map(now::toJson).toList());
        json.putArray("operations").addAll(now.operations());
        json.set("alerts", JSON.valueToTree(Stream.concat(ClusterAlert.of(now).stream(),
            isInServer ? Stream.empty() : ReportedAlerts.ofAdmin(own).stream()).toList()));
        json.put("isServer", isInServer && !hasHostAgents).set("facts", ReportedAlerts.factsOf(now));
        RegionReading.addTo(json, now);
        state.set(json);
    }

    @Override
    public void close()
    {
        thread.shutdownNow();
        reader.close();
    }
}

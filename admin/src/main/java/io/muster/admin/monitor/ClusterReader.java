package io.muster.admin.monitor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.admin.access.ViewedOperations;
import io.muster.node.error.CodedException;
import io.muster.operations.find.Records;
import io.muster.operations.find.Replicas;
import io.muster.operations.join.JoinedNodes;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeSpec;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.local.ProcessKind;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads all status pages at once, so that a silent process does not make the values of the others old. */
final class ClusterReader implements AutoCloseable
{
    private static final int THREADS = 16;
    private static final int OPERATIONS = 20;
    private static final int CRASHES = 10;

    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    private final LoneInstances loneInstances = new LoneInstances();
    private final OperationCounts counts;
    private List<ObjectNode> rows = List.of();
    private List<ObjectNode> operations = List.of();
    private List<ObjectNode> crashes = List.of();
    private Map<String, List<Long>> lone = Map.of();
    private Map<Integer, String> regions = Map.of();
    private boolean hasRecords;

    ClusterReader(final OperationCounts counts)
    {
        this.counts = counts;
    }

    /** Returns a cluster with the joined nodes of the latest reading. */
    LocalCluster withJoined(final LocalCluster listed)
    {
        return JoinedNodes.addTo(listed, rows);
    }

    ClusterReading read(final LocalCluster listed)
    {
        final long nowMs = System.currentTimeMillis();
        final Map<NodeSpec, JsonNode> pages = new ConcurrentHashMap<>();
        final Map<String, BucketCounts> latencies = new ConcurrentHashMap<>();
        final List<LocalNode> known = withJoined(listed).nodes();
        readPages(listed, known, pages, latencies);
        readRecords(new Replicas(listed, listed.nodes(ProcessKind.MASTER).stream()
            .filter((master) -> pages.containsKey(master.spec()))
            .sorted(Comparator.comparingLong((master) -> -pages.get(master.spec()).path(NodeStatus.POSITION).asLong()))
            .toList()));
        // The records may name machines that have joined since the last reading.
        final LocalCluster all = withJoined(listed);
        final Set<NodeSpec> asked = known.stream().map(LocalNode::spec).collect(Collectors.toSet());
        readPages(all, all.nodes().stream().filter((node) -> !asked.contains(node.spec())).toList(), pages, latencies);
        return new ClusterReading(nowMs, processes(all, pages), latencies, operations, crashes, lone, hasRecords);
    }

    private void readPages(final LocalCluster cluster, final List<LocalNode> nodes, final Map<NodeSpec, JsonNode> pages,
        final Map<String, BucketCounts> latencies)
    {
        nodes.stream().map((node) -> CompletableFuture.runAsync(() ->
        {
            cluster.page(node, "/status").ifPresent((page) -> pages.put(node.spec(), page));
            if (pages.containsKey(node.spec()) && node.spec().kind() == ProcessKind.SESSION)
            {
                cluster.text(node, "/metrics").ifPresent(
                    (page) -> latencies.put(node.name(), BucketCounts.parse(page, "muster_control_seconds")));
            }
        }, threads)).toList().forEach(CompletableFuture::join);
    }

    private void readRecords(final Replicas replicas)
    {
        try
        {
            final Records records = new Records(replicas);
            final Map<Long, ObjectNode> byId = new TreeMap<>(Comparator.reverseOrder());
            Stream.of("state=running", "state=paused", "")
                .flatMap((where) -> records.find("operations", where, "newest", OPERATIONS).stream())
                .forEach((row) -> byId.put(row.path("id").asLong(), ViewedOperations.hide(row)));
            operations = List.copyOf(byId.values());
            rows = records.all("nodes", "");
            hasRecords = true;
            counts.onReading(operations, (id) -> records.byId("operations", id));
            crashes = records.find("crashes", "", "newest", CRASHES);
            final boolean hasPeers = rows.stream()
                .filter((row) -> row.path("kind").asText().equals("game") && row.path("up").asBoolean()).count() > 1;
            lone = loneInstances.onReading(
                hasPeers ? records.find("standbys", "code>0", null, LoneInstances.ROWS_MAX) : List.of(),
                System.currentTimeMillis());
            regions = records.all("regions", "").stream().collect(
                Collectors.toMap((row) -> row.path("node").asInt(), (row) -> row.path("region").asText()));
        }
        catch (final CodedException ignore)
        {
            // No master replies, which is an alert. The records stay as they were last.
        }
    }

    private List<ProcessReading> processes(final LocalCluster cluster, final Map<NodeSpec, JsonNode> pages)
    {
        final JsonNode missing = MissingNode.getInstance();
        final Map<Integer, JsonNode> unlisted = new TreeMap<>();
        rows.forEach((row) -> unlisted.put(row.path("id").asInt(), row));
        regions.forEach((id, region) ->
            unlisted.computeIfPresent(id, (same, row) -> row.<ObjectNode>deepCopy().put("region", region)));
        final List<ProcessReading> all = new ArrayList<>();
        for (final LocalNode node : cluster.nodes())
        {
            final JsonNode row = node.spec().kind() == ProcessKind.MASTER ? null : unlisted.remove(node.spec()
                .nodeId());
            all.add(new ProcessReading(node.name(), node.spec().kind().word(),
                pages.getOrDefault(node.spec(), missing), row == null ? missing : row, true));
        }
        unlisted.values().removeIf(JoinedNodes::isRetired);
        unlisted.forEach((id, row) -> all.add(new ProcessReading("node-" + id, row.path("kind").asText(), missing, row,
            false)));
        return all;
    }

    @Override
    public void close()
    {
        threads.shutdownNow();
    }
}

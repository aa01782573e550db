package io.muster.admin.monitor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.alert.AlertKind;
import io.muster.node.metrics.MetricsText;
import io.muster.operations.local.FrontProcess;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.muster.node.text.PlainJson.JSON;

/**
 * One region at one moment.
 *
 * @param name  empty for the processes without a region.
 * @param state up, cut-off or stopped; unknown while no master leads, since the records are old then.
 */
record RegionReading(String name, String state, List<ProcessReading> processes)
{
    private static final String CUT_OFF = "cut-off";
    private static final String ROUND_TRIP_US = "link_round_trip_us";
    private static final double US_PER_MS = 1e3;
    private static final double PPM_PER_PERCENT = 1e4;

    /** Returns the regions by their names; none if no process has a region, or if the reading is partial. */
    static List<RegionReading> of(final ClusterReading cluster)
    {
        final Map<String, List<ProcessReading>> byName = cluster.processes().stream()
            .filter((_) -> !cluster.isPartial())
            .collect(Collectors.groupingBy(ProcessReading::region, TreeMap::new, Collectors.toList()));
        byName.computeIfPresent("", (none, processes) -> byName.size() > 1 &&
            processes.stream().anyMatch((it) -> it.kind().matches(FrontProcess.kindWords())) ? processes : null);

        return byName.entrySet().stream().map((region) -> new RegionReading(region.getKey(),
            cluster.leader().isEmpty() ? "unknown" : region.getKey().isEmpty() ? "up" : stateOf(region.getValue()),
            region.getValue())).toList();
    }

    /** The masters decide, since this process may have other routes. Nodes that stopped after a drain are no cut. */
    private static String stateOf(final List<ProcessReading> processes)
    {
        if (processes.stream().anyMatch((it) -> it.isMaster() ?
            !it.isDown() : it.row().path("up").asBoolean() && !it.row().path("suspended").asBoolean()))
        {
            return "up";
        }

        return processes.stream().allMatch((it) -> !it.row().path("up").asBoolean() &&
            it.row().path("draining").asBoolean()) ? "stopped" : CUT_OFF;
    }

    boolean isCutOff()
    {
        return state.equals(CUT_OFF);
    }

    ClusterAlert alert()
    {
        return new ClusterAlert(AlertKind.REGION_CUT, "", true, "The region " + name + " is cut off",
            "The masters receive nothing from " + String.join(", ", names()) + ". Its running games may continue, but" +
            " nobody can log in there. Check the network to the region, and then its machines.");
    }

    private List<String> names()
    {
        return processes.stream().map(ProcessReading::name).toList();
    }

    /** Adds the field {@code regions}, unless the cluster has none. */
    static void addTo(final ObjectNode json, final ClusterReading cluster)
    {
        of(cluster).forEach((region) -> json.withArrayProperty("regions").add(region.toJson()));
    }

    /** The round trip and the loss are those of the worst node. Without a measurement they are left out. */
    private ObjectNode toJson()
    {
        final ObjectNode json = JSON.createObjectNode().put("name", name).put("state", state)
            .put("players", load("session")).put("instances", load("game"));
        measured().mapToLong((it) -> it.number(ROUND_TRIP_US)).max()
            .ifPresent((us) -> json.put("roundTripMs", us / US_PER_MS));
        measured().mapToLong((it) -> it.number("link_loss_ppm")).max()
            .ifPresent((ppm) -> json.put("lossPercent", ppm / PPM_PER_PERCENT));

        return json.set("nodes", JSON.valueToTree(names()));
    }

    private long load(final String kind)
    {
        return processes.stream().filter((it) -> it.kind().equals(kind))
            .mapToLong((it) -> it.row().path("load").asLong()).sum();
    }

    /** A node that is cut off keeps its last values. */
    private Stream<ProcessReading> measured()
    {
        return processes.stream().filter((it) -> !isCutOff() && it.number(ROUND_TRIP_US) > 0);
    }

    /** @param regions the field of {@link #addTo}; missing for a cluster without regions, which has one sample of 0. */
    static void writeTo(final MetricsText text, final JsonNode regions)
    {
        (regions.isEmpty() ? List.of(regions) : regions).forEach((region) ->
            text.metric("muster_region_cut", "1 while the masters receive nothing from the nodes of a region")
                .add(region.path("state").asText().equals(CUT_OFF) ? 1 : 0, "region", region.path("name").asText()));
    }
}

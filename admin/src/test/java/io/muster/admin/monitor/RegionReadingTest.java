package io.muster.admin.monitor;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.metrics.MetricsText;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static io.muster.node.text.PlainJson.JSON;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class RegionReadingTest
{
    private static final String SUSPENDED = "{'up': true, 'suspended': true, 'load': 7, 'region': 'us'}";

    /** @param status JSON with single quotes, as is the row; empty if there is none. */
    private static ProcessReading process(final String name, final String status, final String row)
        throws JsonProcessingException
    {
        return new ProcessReading(name, name.split("-")[0], JSON.readTree(status.replace('\'', '"')),
            JSON.readTree(row.replace('\'', '"')), true);
    }

    private static ClusterReading cluster(final String role, final ProcessReading... further)
        throws JsonProcessingException
    {
        return new ClusterReading(0, Stream.concat(Stream.of(
            process("master-0", "{'healthy': true, 'role': '" + role + "'}", ""),
            process("session-1", "{}", "{'up': true, 'load': 2}"),
            process("game-1", "{}", "{'up': true, 'load': 1}")), Stream.of(further)).toList(), Map.of(), List.of());
    }

    private static JsonNode regionsOf(final ClusterReading cluster)
    {
        final ObjectNode json = JSON.createObjectNode();
        RegionReading.addTo(json, cluster);

        return json.path("regions");
    }

    private static List<String> alerts(final ClusterReading cluster)
    {
        return ClusterAlert.of(cluster).stream().map(ClusterAlert::text).toList();
    }

    @Test
    void shouldAddNothingToAClusterWithoutRegions() throws JsonProcessingException
    {
        assertTrue(regionsOf(cluster("leader")).isMissingNode());
    }

    @Test
    void shouldSumTheLoadAndShowTheWorstLinkOfARegion() throws JsonProcessingException
    {
        final String us = "{'region': 'us', 'link_round_trip_us': ";
        final JsonNode regions = regionsOf(cluster("leader",
            process("session-101", us + "100500, 'link_loss_ppm': 2000}", "{'up': true, 'load': 30}"),
            process("session-102", us + "90000, 'link_loss_ppm': 12000}", "{'up': true, 'load': 4}"),
            process("game-101", "{'region': 'us'}", "{'up': true, 'load': 5}")));

        assertEquals("[{name:,state:up,players:2,instances:1,nodes:[master-0,session-1,game-1]}," +
            "{name:us,state:up,players:34,instances:5,roundTripMs:100.5,lossPercent:1.2," +
            "nodes:[session-101,session-102,game-101]}]", regions.toString().replace("\"", ""));
    }

    @Test
    void shouldRaiseOneAlertForARegionThatIsCutOff() throws JsonProcessingException
    {
        final ClusterReading cut =
            cluster("leader", process("session-101", "", SUSPENDED), process("game-101", "", "{'region': 'us'}"));
        final MetricsText metrics = new MetricsText();
        RegionReading.writeTo(metrics, regionsOf(cut));

        assertEquals(List.of("The region us is cut off"), alerts(cut));
        assertEquals(7, regionsOf(cut).at("/1/players").asInt());
        assertTrue(metrics.toString().contains("muster_region_cut{region=\"us\"} 1"), metrics::toString);
    }

    @Test
    void shouldSeeNoCutInALostNodeADrainedRegionOrOldRecords() throws JsonProcessingException
    {
        final ProcessReading silent = process("game-101", "", SUSPENDED);
        final ProcessReading drained = process("game-101", "", "{'draining': true, 'region': 'us'}");

        assertEquals(List.of("game-101 is down"),
            alerts(cluster("leader", silent, process("game-102", "{'region': 'us'}", "{'up': true}"))));
        assertEquals("stopped", regionsOf(cluster("leader", drained)).at("/1/state").asText());
        assertEquals("unknown", regionsOf(cluster("follower", silent)).at("/1/state").asText());
    }
}

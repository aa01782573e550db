package io.muster.admin.monitor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

class MonitorTest
{
    private static BucketCounts counts(final int upTo1Ms, final int upTo2Ms, final int all)
    {
        return BucketCounts.parse("x_bucket{le=\"0.001\"} " + upTo1Ms + "\nx_bucket{le=\"0.002\"} " + upTo2Ms +
            "\nx_bucket{le=\"+Inf\"} " + all, "x");
    }

    /** @param roles of the masters; empty for one that is down. */
    private static ClusterReading reading(final long timeMs, final long term, final long commands,
        final String... roles)
    {
        return new ClusterReading(timeMs, IntStream.range(0, roles.length).mapToObj((i) -> new ProcessReading(
            "master-" + i, "master", roles[i].isEmpty() ? MissingNode.getInstance() :
            JsonNodeFactory.instance.objectNode().put("healthy", true).put("role", roles[i])
                .put("leadership_term", term)
            .put("commands_applied_total", commands), MissingNode.getInstance(), true)).toList(), Map.of(), List.of());
    }

    @Test
    void shouldComputePercentilesOfAnIntervalOverSeveralNodes()
    {
        final BucketCounts restarted = counts(0, 49, 50).since(counts(900, 900, 900));
        final BucketCounts both = counts(150, 150, 150).since(counts(100, 100, 100)).plus(restarted);

        assertEquals(0.5, both.quantileMs(0.25), 1e-9);
        assertEquals(1.5, both.quantileMs(0.745), 1e-9);
        assertEquals(2, both.quantileMs(1), 1e-9);
        assertEquals(Double.NaN, counts(0, 0, 0).quantileMs(0.5));
    }

    @Test
    void shouldHaveNoRateAcrossARestart()
    {
        final ClusterReading before = reading(0, 1, 100, "leader");

        assertEquals(25, RateSample.between(before, reading(2_000, 1, 150, "leader")).rounded("commands"));
        assertNull(RateSample.between(before, reading(2_000, 2, 7, "leader")).rounded("commands"));
    }

    @Test
    void shouldKeepAPeakInALongSpan()
    {
        final RateHistory history = new RateHistory();
        for (int s = 0; s < 3_600; s++)
        {
            final double[] values = new double[RateSample.NAMES.size()];
            Arrays.fill(values, s == 1_000 ? 99 : Double.NaN);
            history.add(new RateSample(1_000L * s, values));
        }
        final JsonNode points = history.series(3_600_000, 3_600_000).path("p99Ms");

        assertEquals(RateHistory.POINTS_MAX, points.size());
        assertEquals(99, points.path(1_000 / 6).asInt());
    }

    @Test
    void shouldRecordEachEventOfAFailoverOnce()
    {
        final Timeline timeline = new Timeline();
        Stream.of(reading(0, 1, 0, "leader", "follower", "follower"), reading(1, 1, 0, "", "follower", "follower"),
            reading(2, 2, 0, "", "leader", "follower"), reading(3, 2, 0, "follower", "leader", "follower"))
            .forEach((now) -> timeline.onReading(now, RateSample.between(now, now)));

        assertEquals(List.of("Resolved: master-0 is down", "master-0 went down", "Resolved: No master leads",
            "master-0 is down", "No master leads"), timeline.events().stream()
            .map((event) -> event.path(event.has("detail") ? "detail" : "text").asText())
            .filter((text) -> text.contains("master")).toList());
    }
}

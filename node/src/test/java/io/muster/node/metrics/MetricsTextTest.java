package io.muster.node.metrics;

import io.aeron.CncFileDescriptor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class MetricsTextTest
{
    private final MetricsText text = new MetricsText();

    @Test
    void shouldConvertCountersToBaseUnitsAndLabels()
    {
        Stream.of("refused_name_taken_total", "witness_delay_ms", "refused_full_total", "link_position", "digest",
            "service_processor_ns_total", "worker_0_tick_late_p50_us", "commit_position")
            .forEach((name) -> new CounterNames("master").write(text, name, "help", 1_500));

        assertEquals(List.of("muster_link_position_bytes 1500", "muster_master_log_commit_bytes 1500",
            "muster_master_refusals_total{code=\"NAME_TAKEN\"} 1500",
            "muster_master_refusals_total{code=\"FULL\"} 1500",
            "muster_master_service_processor_seconds_total 1.5E-6", "muster_master_witness_delay_seconds 1.5"),
            samples());
    }

    @Test
    void shouldEscapeTheValuesOfLabels()
    {
        text.metric("m", "two\nlines").add(1, "game", "a\"\\\n", "b", "c");

        assertEquals(List.of("m{game=\"a\\\"\\\\\\n\",b=\"c\"} 1"), samples());
    }

    @Test
    void shouldCountADurationInEachBucketThatIncludesIt()
    {
        final DurationHistogram histogram = new DurationHistogram("h", "help");
        histogram.record(-5_000, 1);
        histogram.record(1_000_000, 2);
        histogram.record(1_000_001, 1);
        histogram.record(TimeUnit.MINUTES.toNanos(1), 1);
        histogram.writeTo(text);

        assertTrue(samples().containsAll(List.of("h_bucket{le=\"0.00001\"} 1", "h_bucket{le=\"0.001\"} 3",
            "h_bucket{le=\"0.002\"} 4", "h_bucket{le=\"50\"} 4", "h_bucket{le=\"+Inf\"} 5", "h_sum 60.003",
            "h_count 5")), text::toString);
    }

    @Test
    void shouldLeaveOutADriverThatHasNotStarted(@TempDir final Path dir) throws IOException
    {
        AeronMetrics.writeTo(text, dir);
        for (final int bytes : new int[]{0, 4_096})
        {
            Files.write(dir.resolve(CncFileDescriptor.CNC_FILE), new byte[bytes]);
            AeronMetrics.writeTo(text, dir);
        }

        assertEquals(List.of(), samples());
    }

    private List<String> samples()
    {
        return text.toString().lines().filter((line) -> !line.startsWith("#")).toList();
    }
}

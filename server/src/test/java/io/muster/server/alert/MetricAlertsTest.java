package io.muster.server.alert;

import io.muster.node.alert.AlertKind;
import io.muster.node.alert.NodeAlerts;
import io.muster.node.metrics.DurationHistogram;
import io.muster.node.metrics.MetricsText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class MetricAlertsTest
{
    private final NodeAlerts alerts = new NodeAlerts();
    private final MetricAlerts rules = new MetricAlerts(alerts);

    /** Each row has the alert, the check that raises it, and series. A counter rises by its number each minute. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "SHM_FILLS | 2 | muster_disk_size_bytes{dir=\"driver\"} 100;muster_disk_free_bytes{dir=\"driver\"} 19",
        "SNAPSHOT_OLD | 8 | muster_master_snapshot_interval_seconds 120",
        "CONTROL_SLOW | 7 | muster_session_refusals_total{code=\"MASTER_UNAVAILABLE\"} 2;" +
            "muster_link_commands_sent_total 100",
        "TICKS_LATE | 7 | muster_game_ticks_skipped_total 2;muster_game_ticks_total 1000",
        "SINK_BEHIND | 2 | muster_events_behind_seconds{sink=\"file\"} 301",
        "SCORES_REFUSED | 3 | muster_master_refusals_total{code=\"LEADERBOARD_UNKNOWN\"} 1",
        "DRAIN_STUCK | 6 | muster_draining{kind=\"game\"} 1;muster_game_instances 1",
        "LOGINS | 3 | muster_logins_failed_total 11",
        "FULL | 6 | process_open_fds 86;process_max_fds 100",
        "FULL | 6 | muster_master_outbox_max_bytes 86;muster_master_outbox_limit_bytes 100" })
    void shouldRaiseAnAlertAfterTheMinutesOfItsRule(final AlertKind kind, final int minutes, final String series)
    {
        for (int minute = 1; minute <= minutes; minute++)
        {
            assertEquals(List.of(), raised());
            final int factor = minute;
            rules.check(Stream.of(series.split(";")).map((line) -> line.split(" ")).map((words) ->
                words[0] + " " + Integer.parseInt(words[1]) * (words[0].contains("_total") ? factor : 1))
                .collect(Collectors.joining("\n")));
        }

        assertEquals(List.of(kind), raised());
    }

    @ParameterizedTest
    @CsvSource({
        "DISK_SLOW, muster_disk_sync_seconds, 100", "CONTROL_SLOW, muster_control_seconds, 100",
        "TICKS_LATE, muster_game_tick_lateness_seconds, 30" })
    void shouldRaiseAndEndAnAlertOfDurations(final AlertKind kind, final String name, final long boundMs)
    {
        final DurationHistogram histogram = new DurationHistogram(name, "");
        final List<List<AlertKind>> raised = new ArrayList<>();
        for (int minute = 0; minute < 17; minute++)
        {
            histogram.record(TimeUnit.MILLISECONDS.toNanos(boundMs - 1), 98);
            histogram.record(TimeUnit.MILLISECONDS.toNanos(boundMs + 1), minute < 12 ? 2 : 0);
            final MetricsText text = new MetricsText();
            histogram.writeTo(text);
            rules.check(text.toString());
            raised.add(raised());
        }

        assertEquals(List.of(List.of(), List.of(kind), List.of()), Stream.of(5, 11, 16).map(raised::get).toList());
    }

    @Test
    void shouldLeaveBuffersOnTheVolumeOfTheDataToTheAlertsOfTheDisk()
    {
        Stream.of(1, 2, 3).forEach((minute) -> rules.check("muster_disk_size_bytes{dir=\"driver\"} 100\n" +
            "muster_disk_size_bytes{dir=\"data\"} 100\nmuster_disk_free_bytes{dir=\"driver\"} 19"));

        assertEquals(List.of(), raised());
    }

    private List<AlertKind> raised()
    {
        return Stream.of(AlertKind.values()).filter((kind) -> alerts.text(kind).isPresent()).toList();
    }
}

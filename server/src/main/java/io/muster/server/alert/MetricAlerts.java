package io.muster.server.alert;

import io.muster.node.alert.AlertKind;
import io.muster.node.alert.NodeAlerts;
import io.muster.node.thread.DaemonThreads;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Applies the rules of Prometheus that need metrics to a server's own metrics, with the same thresholds. Time is the
 * number of checks, so a pause or a step of the clock raises no alert.
 */
public final class MetricAlerts implements AutoCloseable
{
    /** The history keeps only these metrics. */
    private static final Predicate<String> USED = Pattern.compile("^(" +
        "muster_(disk_sync|control|game_tick_lateness)_seconds_(count|bucket\\{.*le=\"0\\.(1|03)\")|" +
        "muster_(disk_(size|free)|master_outbox_(max|limit))_bytes|muster_master_snapshot_(last_success|interval)|" +
        "muster_session_refusals_total\\{.*MASTER_UNAVAILABLE|muster_master_refusals_total\\{.*(SCORE|LEADERBOARD)|" +
        "muster_(link_commands_sent|game_ticks|game_ticks_skipped|logins_failed)_total|" +
        "muster_(events_behind|draining|game_instances|session_users|master_operations_running)|" +
        "aeron_mapped_bytes|process_(open|max)_fds)").asPredicate();
    private static final List<String> SCORE_CODES = List.of(
        "SCORES_FULL", "SCORE_OUT_OF_RANGE", "LEADERBOARDS_FULL", "LEADERBOARD_UNKNOWN", "LEADERBOARD_CONFLICT");
    private static final int RATE_MINUTES = 5;
    private static final double SLOW_PART = 0.01;
    private static final double FULL = 0.85;

    private final ScheduledExecutorService thread = DaemonThreads.scheduled("metric-alerts");
    private final MetricHistory history = new MetricHistory();
    /** The number of successive checks in which the condition of an alert has held. */
    private final Map<AlertKind, Integer> checks = new EnumMap<>(AlertKind.class);
    private final NodeAlerts alerts;

    private int minutesWithoutSnapshot = -1;

    public MetricAlerts(final NodeAlerts alerts)
    {
        this.alerts = alerts;
    }

    /** Begins a check each minute. @param metrics returns the server's page of metrics. */
    public void start(final Supplier<String> metrics)
    {
        thread.scheduleWithFixedDelay(() ->
        {
            try
            {
                check(metrics.get());
            }
            catch (final RuntimeException ex)
            {
                // An exception would end the schedule.
                System.err.println("cannot read the server's metrics for its alerts: " + ex);
            }
        }, 1, 1, TimeUnit.MINUTES);
    }

    void check(final String metrics)
    {
        history.add(metrics, USED);
        judge(AlertKind.DISK_SLOW, 10, history.partAbove("muster_disk_sync_seconds", "0.1", RATE_MINUTES) > SLOW_PART,
            "One sync of the log in a hundred takes more than 100 ms.");
        judge(AlertKind.SHM_FILLS, 1, isSharedMemoryFull(), "More than 80 % of their file system is in use.");
        judge(AlertKind.SNAPSHOT_OLD, 0, hasMissedSnapshots(), "The log grows, and a restart takes longer.");
        judge(AlertKind.CONTROL_SLOW, 5, isControlSlow(),
            "One command in a hundred takes more than 100 ms, or is refused.");
        judge(AlertKind.TICKS_LATE, 5, areTicksLate(),
            "One tick in a hundred is more than 30 ms late, or one in a thousand is skipped.");
        judge(AlertKind.SINK_BEHIND, 1, history.max("muster_events_behind_seconds", "") > 300,
            "Events have waited for more than five minutes.");
        final List<String> codes = SCORE_CODES.stream().filter((code) ->
            history.increase("muster_master_refusals_total", '"' + code + '"', MetricHistory.MINUTES_MAX) > 0).toList();
        judge(AlertKind.SCORES_REFUSED, 1, !codes.isEmpty(), "In the last 15 minutes: " + String.join(", ", codes));
        judge(AlertKind.DRAIN_STUCK, 5, isDrainStuck(), "The node still has players or instances.");
        judge(AlertKind.LOGINS, 0, history.increase("muster_logins_failed_total", "", RATE_MINUTES) > 20,
            "More than 20 requests in 5 minutes had an invalid token.");
        final boolean lacksFiles = history.max("process_open_fds", "") > FULL * history.max("process_max_fds", "");
        judge(AlertKind.FULL, 5, lacksFiles || history.max("muster_master_outbox_max_bytes", "") >
            FULL * history.max("muster_master_outbox_limit_bytes", ""), lacksFiles ?
            "Open files: raise ulimit -n, and restart." : "Events: a node is slow to acknowledge its outbox.");
    }

    /** An alert that has not lasted its minutes yet stays unknown after a start, so its end is not sent. */
    private void judge(final AlertKind kind, final int minutes, final boolean holds, final String cause)
    {
        final int count = holds ? checks.getOrDefault(kind, 0) + 1 : 0;
        checks.put(kind, count);
        if (!holds || count > minutes)
        {
            alerts.set(kind, holds ? cause : null);
        }
    }

    /** Buffers on the volume of the data are a matter of the disk's alerts, since captures may fill that volume. */
    private boolean isSharedMemoryFull()
    {
        final double size = history.max("muster_disk_size_bytes", "dir=\"driver\"");
        return size > 0 && size != history.max("muster_disk_size_bytes", "dir=\"data\"") &&
            (history.max("aeron_mapped_bytes", "") > 0.8 * size ||
            history.max("muster_disk_free_bytes", "dir=\"driver\"") < 0.2 * size);
    }

    private boolean hasMissedSnapshots()
    {
        final boolean hasNew = history.increase("muster_master_snapshot_last_success_timestamp_seconds", "", 1) != 0;
        final double intervalS = history.max("muster_master_snapshot_interval_seconds", "");
        minutesWithoutSnapshot = hasNew ? 0 : minutesWithoutSnapshot + 1;
        return intervalS > 0 && TimeUnit.MINUTES.toSeconds(minutesWithoutSnapshot) > 3 * intervalS;
    }

    private boolean isControlSlow()
    {
        return history.partAbove("muster_control_seconds", "0.1", RATE_MINUTES) > SLOW_PART ||
            history.increase("muster_session_refusals_total", "MASTER_UNAVAILABLE", RATE_MINUTES) >
            SLOW_PART * history.increase("muster_link_commands_sent_total", "", RATE_MINUTES);
    }

    private boolean areTicksLate()
    {
        return history.partAbove("muster_game_tick_lateness_seconds", "0.03", RATE_MINUTES) > SLOW_PART ||
            history.increase("muster_game_ticks_skipped_total", "", RATE_MINUTES) >
            0.001 * history.increase("muster_game_ticks_total", "", RATE_MINUTES);
    }

    private boolean isDrainStuck()
    {
        return (history.sum("muster_draining", "kind=\"game\"") * history.sum("muster_game_instances", "") > 0 ||
            history.sum("muster_draining", "kind=\"session\"") * history.sum("muster_session_users", "") > 0) &&
            Stream.of("drain", "replace", "stop", "restart", "roll")
                .noneMatch((operation) -> history.sum("muster_master_operations_running", '"' + operation + '"') > 0);
    }

    @Override
    public void close()
    {
        thread.shutdown();
    }
}

package io.muster.server.alert;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.alert.AlertKind;
import io.muster.node.alert.NodeAlerts;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.ErrorCode;
import io.muster.node.thread.DaemonThreads;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import static io.muster.node.text.PlainJson.JSON;

/** Compares the alerts with what each receiver knows, sends the difference, and keeps that knowledge in a file. */
public final class AlertSender implements AutoCloseable
{
    static final long CHECK_MS = 5_000;

    private static final long RETRY_MS_MAX = TimeUnit.MINUTES.toMillis(5);
    /** After a start, a task has this time to report whether its earlier failure lasts. */
    private static final long TASK_REPORT_MS = TimeUnit.DAYS.toMillis(1);
    private static final long PROXY_REPORT_MS = TimeUnit.HOURS.toMillis(1);
    private static final Set<AlertKind> OF_TASKS = Set.of(AlertKind.DISK_RUNS_OUT, AlertKind.BACKUP_FAILED,
        AlertKind.BACKUPS_DROPPED, AlertKind.UPLOAD_FAILED, AlertKind.RENEWAL_FAILED, AlertKind.DISK_SLOW,
        AlertKind.SHM_FILLS, AlertKind.SNAPSHOT_OLD, AlertKind.CONTROL_SLOW, AlertKind.TICKS_LATE,
        AlertKind.SINK_BEHIND, AlertKind.SCORES_REFUSED, AlertKind.DRAIN_STUCK, AlertKind.UPGRADE_UNFINISHED,
        AlertKind.LOGINS);

    private final ScheduledExecutorService thread = DaemonThreads.scheduled("alerts");
    private final AlertSettings settings;
    private final Path file;
    private final NodeAlerts own;
    private final Consumer<String> log;

    private List<AlertReceiver> receivers;
    private JsonNode written;
    private long uptimeMs;

    private static final class AlertReceiver
    {
        final String name;
        final AlertChannel channel;
        final AlertHistory history;
        /** The reason why the last delivery has failed, or null. */
        String problem;
        long pauseMs;
        long retryMs;

        AlertReceiver(final String name, final AlertChannel channel, final JsonNode saved)
        {
            this.name = name;
            this.channel = channel;
            history = new AlertHistory(saved.path(name));
        }
    }

    /** @param own the alerts of the server's tasks, which also get a fact about the receivers. */
    public AlertSender(final AlertSettings settings, final Path file, final NodeAlerts own, final Consumer<String> log)
    {
        this.settings = settings;
        this.file = file;
        this.own = own;
        this.log = log;
    }

    /**
     * @param server the public address of this server.
     * @param master the name of its master.
     * @param state  returns the reply of {@code /v1/monitor}, or null while the server starts.
     */
    public void start(final String server, final String master, final Supplier<JsonNode> state)
    {
        if (settings.channels.isEmpty())
        {
            own.fact("notifications", "off; set server.alertWebhook or server.alertMail");
            return;
        }

        own.fact("notifications", "to " + String.join(", to ", settings.channels.keySet()));
        thread.scheduleWithFixedDelay(() ->
        {
            try
            {
                check(server, master, state.get());
            }
            catch (final RuntimeException ex)
            {
                // An exception would end the schedule.
                log.accept(ErrorCode.SERVER_ALERT_UNSENT.exception(ex.toString()).getMessage());
            }
        }, CHECK_MS, CHECK_MS, TimeUnit.MILLISECONDS);
    }

    void check(final String server, final String master, final JsonNode stateOrNull)
    {
        if (stateOrNull == null || !stateOrNull.has("alerts"))
        {
            return;
        }
        if (receivers == null)
        {
            written = read();
            receivers = settings.channels.entrySet().stream()
                .map((channel) -> new AlertReceiver(channel.getKey(), channel.getValue(), written)).toList();
        }

        uptimeMs += CHECK_MS;
        final List<JsonNode> raised = stateOrNull.path("alerts").valueStream().toList();
        // Of several servers, the first that replies sends all new alerts.
        final boolean isFirst = stateOrNull.path("processes").valueStream()
            .filter((process) -> process.path("kind").asText().equals("master") && !process.path("status").isEmpty())
            .findFirst().map((first) -> first.path("name").asText().equals(master)).orElse(true);
        for (final AlertReceiver receiver : receivers)
        {
            receiver.history.onCheck(raised, CHECK_MS, isFirst, (alert) -> mayEnd(alert, stateOrNull));
            deliver(server, receiver);
            save();
        }
        own.fact("notifications", receivers.stream()
            .map((it) -> "to " + it.name + (it.problem == null ? "" : " (failing: " + it.problem + ")"))
            .collect(Collectors.joining(", ")));
    }

    /** The absence of an alert proves nothing while its node is down, or before its task has run since the start. */
    private boolean mayEnd(final JsonNode alert, final JsonNode state)
    {
        final AlertKind kind = AlertKind.ofRule(alert.path("name").asText()).orElse(AlertKind.UP);
        if (kind == AlertKind.BACKUP_OLD)
        {
            // A server without any backup counts the delay from its start, so only a good backup proves the end.
            return own.isKnown(AlertKind.BACKUP_FAILED) ? own.text(AlertKind.BACKUP_FAILED).isEmpty() :
                uptimeMs >= TASK_REPORT_MS;
        }
        final boolean isUnreported = kind == AlertKind.PROXY_UNLISTED ? uptimeMs < PROXY_REPORT_MS :
            OF_TASKS.contains(kind) && !own.isKnown(kind) && uptimeMs < TASK_REPORT_MS;
        return !isUnreported && (kind == AlertKind.UP || state.path("processes").valueStream().noneMatch((process) ->
            process.path("name").equals(alert.path("target")) &&
            process.path("state").asText().matches("down|unreachable")));
    }

    private void deliver(final String server, final AlertReceiver receiver)
    {
        if (uptimeMs < receiver.retryMs)
        {
            return;
        }
        try
        {
            receiver.history.deliver(server, receiver.channel);
            receiver.problem = null;
            receiver.pauseMs = 0;
        }
        catch (final IOException ex)
        {
            if (receiver.problem == null)
            {
                log.accept(ErrorCode.SERVER_ALERT_UNSENT.exception("to " + receiver.name + ": " + ex.getMessage())
                    .getMessage());
            }
            receiver.problem = String.valueOf(ex.getMessage());
            receiver.pauseMs = Math.max(CHECK_MS, Math.min(RETRY_MS_MAX, 2 * receiver.pauseMs));
            receiver.retryMs = uptimeMs + receiver.pauseMs;
        }
    }

    private JsonNode read()
    {
        try
        {
            return Files.exists(file) ? JSON.readTree(file.toFile()) : MissingNode.getInstance();
        }
        catch (final IOException ex)
        {
            log.accept("cannot read " + file + ", so raised alerts are sent again");
            return MissingNode.getInstance();
        }
    }

    /** A full disk is a reason for alerts, so a failure must not stop them. The next check writes again. */
    private void save()
    {
        final ObjectNode content = JSON.createObjectNode();
        receivers.forEach((receiver) -> content.set(receiver.name, receiver.history.toJson()));
        try
        {
            if (!content.equals(written))
            {
                DurableFiles.write(file, content.toString());
                written = content;
            }
        }
        catch (final IOException ignore)
        {
            // At worst, a restart sends an alert again.
        }
    }

    /** A delivery that is under way may end, so that its result is saved. */
    @Override
    public void close()
    {
        thread.shutdown();
    }
}

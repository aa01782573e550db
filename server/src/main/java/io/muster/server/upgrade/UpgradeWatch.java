package io.muster.server.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.node.BuildVersion;
import io.muster.node.alert.AlertKind;
import io.muster.node.alert.NodeAlerts;
import io.muster.node.thread.DaemonThreads;
import io.muster.operations.local.ProcessKind;

import java.nio.file.Path;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Finalizes the upgrade of a lone server after a healthy day. A server that cannot do so raises an alert instead.
 * <p>
 * Afterwards the only way back is a backup. So the server finalizes only if its backup has all data, and if no other
 * machine depends on its feature level.
 */
public final class UpgradeWatch implements AutoCloseable
{
    /** Each attempt makes a backup. */
    static final int RETRY_MINUTES = 60;

    private final ScheduledExecutorService thread = DaemonThreads.scheduled("upgrade");
    private final UpgradedServer server;
    private final NodeAlerts alerts;
    private final Path file;

    private volatile HealthyDay day;
    private volatile boolean hasFailed;
    private String refusal = "";
    private int minutesToRetry;

    /** The server that is watched. The thread of the watch calls it. */
    public interface UpgradedServer
    {
        /** True if the data have the newest feature level of this build. */
        boolean isFinal();

        /** True if a backup of the server has the whole store and the accounts. */
        boolean hasStoreInBackups();

        /** Returns the reply of {@code /v1/monitor}. */
        JsonNode state();

        /** Makes a backup that is never deleted for a later one, and returns it. @throws RuntimeException the cause. */
        Path backUp() throws InterruptedException;

        /** Raises the feature level. @throws RuntimeException the cause. */
        void finalizeUpgrade();
    }

    /** Reads and changes nothing. */
    public UpgradeWatch(final UpgradedServer server, final NodeAlerts alerts, final Path data)
    {
        this.server = server;
        this.alerts = alerts;
        // Release 0.5 deletes this file, so the day begins again after a way back.
        file = data.resolve("upgrade-since");
    }

    /** Begins a check each minute, once the server has started. */
    public void start()
    {
        open();
        thread.scheduleWithFixedDelay(this::check, 1, 1, TimeUnit.MINUTES);
    }

    void open()
    {
        if (!server.isFinal())
        {
            day = new HealthyDay(file, BuildVersion.NAME);
        }
        report(false);
    }

    void check()
    {
        try
        {
            if (day != null && !server.isFinal() && obstacle().isEmpty())
            {
                final String problem = problem();
                day.count(problem);
                minutesToRetry = Math.max(0, minutesToRetry - 1);
                if (problem.isEmpty() && day.minutesLeft() == 0 && minutesToRetry == 0)
                {
                    finalizeUpgrade();
                }
            }
            report(true);
        }
        catch (final InterruptedException ignore)
        {
            // The server stops.
        }
    }

    /** Returns the reason why this server never finalizes by itself, or an empty text. */
    private String obstacle()
    {
        if (server.state().path("processes").size() > ProcessKind.values().length)
        {
            return "the cluster has further nodes";
        }
        return server.hasStoreInBackups() ? "" : "its backups lack a database";
    }

    /** Returns the name of an alert that players notice, or of a node that does not work; or an empty text. */
    private String problem()
    {
        final JsonNode state = server.state();
        return !state.has("alerts") ? AlertKind.UP.rule : state.path("alerts").valueStream()
            .filter((it) -> it.path("isCritical").asBoolean() || it.path("name").asText().equals(AlertKind.UP.rule))
            .map((it) -> it.path("name").asText()).findFirst().orElse("");
    }

    private void finalizeUpgrade() throws InterruptedException
    {
        minutesToRetry = RETRY_MINUTES;
        try
        {
            final Path backup = server.backUp();
            server.finalizeUpgrade();
            System.out.println("upgrade: finalized after a healthy day; the way back is the backup " + backup +
                ", which stays until you delete it");
        }
        catch (final RuntimeException ex)
        {
            refusal = String.valueOf(ex.getMessage());
            System.err.println("upgrade: not finalized: " + refusal);
        }
    }

    /** @param isKnown false at the start, when the monitor may not have seen all nodes. No alert ends then. */
    private void report(final boolean isKnown)
    {
        if (day == null || server.isFinal())
        {
            day = null;
            file.toFile().delete();
            alerts.fact(AlertKind.UPGRADE_FACT, null);
            alerts.set(AlertKind.UPGRADE_UNFINISHED, null);
            return;
        }
        final String obstacle = obstacle();
        alerts.fact(AlertKind.UPGRADE_FACT, !obstacle.isEmpty() ? "not finalized" :
            "finalizes by itself after " + Math.max(1, (day.minutesLeft() + 59) / 60) + " h of healthy running");
        final String cause = cause(obstacle);
        if (cause != null || isKnown)
        {
            alerts.set(AlertKind.UPGRADE_UNFINISHED, cause);
        }
    }

    /** Returns null while the server is on its way. */
    private String cause(final String obstacle)
    {
        if (!obstacle.isEmpty())
        {
            return "The server does not finalize by itself, since " + obstacle + ".";
        }
        if (!refusal.isEmpty())
        {
            return "The server retries each hour: " + refusal;
        }
        return day.setback().isEmpty() ? null : "Its healthy day began again after " + day.setback() + ".";
    }

    /** Notes that the process ends for a failure, after which the day begins again. Any thread may call this. */
    public void onFailure()
    {
        hasFailed = true;
    }

    @Override
    public void close()
    {
        thread.shutdownNow();
        final HealthyDay counted = day;
        if (counted != null && !hasFailed)
        {
            counted.save();
        }
    }
}

package io.muster.admin;

import io.muster.node.metrics.MetricsText;
import io.muster.replay.backup.BackupMetrics;
import org.agrona.concurrent.NanoClock;

import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * The metrics of the newest backup, for scrapes. A check reads the whole backup, which may take minutes. So a scrape
 * only starts a check that is due, and gets the result of the previous check. Any thread may use this class.
 */
final class BackupWatch
{
    /** The pause after a check is this multiple of its duration, within the two limits below. */
    private static final int PAUSE_FACTOR = 20;
    private static final long PAUSE_NS_MIN = TimeUnit.MINUTES.toNanos(1);
    private static final long PAUSE_NS_MAX = TimeUnit.MINUTES.toNanos(15);

    private final Path dir;
    private final NanoClock clock;
    private final Executor executor;
    private BackupMetrics latest;
    private boolean isChecking;
    private long dueNs;

    BackupWatch(final Path dir, final NanoClock clock, final Executor executor)
    {
        this.dir = dir;
        this.clock = clock;
        this.executor = executor;
        dueNs = clock.nanoTime();
    }

    /** Runs a check on a thread of its own, since Vert.x reports a worker that is busy for a minute. */
    static void inBackground(final Runnable check)
    {
        final Thread thread = new Thread(check, "backup-check");
        thread.setDaemon(true);
        thread.start();
    }

    /** Adds nothing before the first check has ended, and after a check has thrown. */
    synchronized void writeTo(final MetricsText text)
    {
        if (!isChecking && clock.nanoTime() - dueNs >= 0)
        {
            isChecking = true;
            executor.execute(this::check);
        }
        if (latest != null)
        {
            latest.writeTo(text);
        }
    }

    private void check()
    {
        final long beganNs = clock.nanoTime();
        BackupMetrics result = null;
        try
        {
            result = BackupMetrics.read(dir);
        }
        finally
        {
            onChecked(result, beganNs);
        }
    }

    private synchronized void onChecked(final BackupMetrics resultOrNull, final long beganNs)
    {
        final long nowNs = clock.nanoTime();
        latest = resultOrNull;
        dueNs = nowNs + Math.max(PAUSE_NS_MIN, Math.min(PAUSE_NS_MAX, PAUSE_FACTOR * (nowNs - beganNs)));
        isChecking = false;
    }
}

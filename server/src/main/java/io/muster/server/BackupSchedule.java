package io.muster.server;

import io.muster.master.MasterMemory;
import io.muster.node.Await;
import io.muster.node.alert.AlertKind;
import io.muster.node.alert.NodeAlerts;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.MemoryLimit;
import io.muster.node.machine.Preflight;
import io.muster.node.settings.Settings;
import io.muster.node.time.RunClock;
import io.muster.operations.local.JvmCommandLine;
import io.muster.operations.local.ServerPlan;
import io.muster.operations.master.MasterPages;
import io.muster.replay.backup.BackupFolder;
import io.muster.replay.backup.BackupRun;
import io.muster.replay.backup.RatingFiles;
import io.muster.replay.backup.StoreFiles;
import io.muster.server.disk.BudgetSettings;
import io.muster.server.disk.DiskBudget;
import io.muster.server.disk.KeptBackups;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/**
 * Makes and prunes the backups of a server, within the budget of its disk. A backup is made by the command that an
 * operator would use, in a process of its own: the check of a backup replays it, which needs the memory of a second
 * master, and closing a database file would release the locks that the world node has on it.
 */
final class BackupSchedule implements AutoCloseable
{
    /** No backup begins so soon after the start, or after a failed one. */
    private static final long PAUSE_MS = TimeUnit.MINUTES.toMillis(5);
    /** A command that hangs is ended after this time, since it would prevent all later backups. */
    private static final long COMMAND_HOURS_MAX = 12;
    private static final long LAST_UPLOAD_MS = TimeUnit.SECONDS.toMillis(ServerPlan.STOP_S / 3);
    private static final long LOG_MS_MAX = 5_000;
    /** The exit status after SIGKILL. */
    private static final int KILLED = 137;

    final DiskBudget budget;

    private final long intervalMs;
    private final int keep;
    private final ServerPlan plan;
    private final BudgetSettings limits;
    private final KeptBackups kept;
    private final BackupForm form;
    private final NodeAlerts alerts;
    private final UnaryOperator<List<String>> launcher;
    private final CountDownLatch stop = new CountDownLatch(1);
    private final Thread thread = new Thread(this::run, "backups");

    /** The last backup that the bucket is known to have. After a start, an upload finds that out. */
    private Path uploaded;

    BackupSchedule(
        final Settings settings,
        final ServerPlan plan,
        final Path dir,
        final BudgetSettings limits,
        final NodeAlerts alerts,
        final UnaryOperator<List<String>> launcher,
        final BooleanSupplier usesDatabaseServer)
    {
        intervalMs = TimeUnit.NANOSECONDS.toMillis(settings.durationNs(
            "server.backupInterval", "6h", "0s", "720h", "time between two backups into admin.backupDir; 0s: none"));
        keep = settings.count("server.backupsKept", 8, 1, 100_000, "backups to retain; older ones are deleted");
        this.plan = plan;
        this.limits = limits;
        this.alerts = alerts;
        this.launcher = launcher;
        form = new BackupForm(settings, alerts, usesDatabaseServer);
        kept = new KeptBackups(dir, System.out::println);
        budget = new DiskBudget(limits, kept, this::neededBytes, alerts);
    }

    /** Returns the space that the next backup needs, without the log if no master replies; 0 if backups are off. */
    private long neededBytes()
    {
        if (intervalMs == 0)
        {
            return 0;
        }
        try
        {
            return BackupRun.copiedBytes(MasterPages.of(plan.cluster()).readAll(), StoreFiles.in(plan.data()),
                RatingFiles.in(plan.data())) + kept.furtherBytes(plan.masterDir());
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    void start()
    {
        attempt(kept::lastGood);
        alerts.backups(intervalMs, kept::lastGoodMs);
        budget.start();
        if (intervalMs > 0)
        {
            attempt(this::checkPlace);
            thread.setDaemon(true);
            thread.start();
        }
    }

    private void run()
    {
        try
        {
            attempt(kept::verify);
            while (!stop.await(Math.min(intervalMs, PAUSE_MS), TimeUnit.MILLISECONDS))
            {
                final String problem = backUpIfDue();
                if (problem != null)
                {
                    System.err.println(ErrorCode.SERVER_BACKUP_FAILED.exception(problem).report());
                }
                alerts.set(AlertKind.BACKUP_FAILED, problem);
                attempt(this::checkPlace);
                uploadIfMissing();
            }
        }
        catch (final InterruptedException ignore)
        {
            // The server stops.
        }
    }

    private void checkPlace()
    {
        final boolean isLocal = kept.lastGoodMs() != 0 && !form.isUploaded() && budget.hasBackupsBesideData();
        alerts.set(AlertKind.BACKUPS_LOCAL, isLocal ? kept.dir() + " is on the disk of the data." : null);
    }

    /** A server often stops in order to move, by a restore on another machine. An upload sends the erasures first. */
    private void saveErasures()
    {
        try
        {
            thread.join();
            attempt(this::copyErasures);
            uploadIfMissing();
        }
        catch (final InterruptedException late)
        {
            System.err.println(ErrorCode.SERVER_BACKUP_FAILED.exception(
                "the last upload has not ended in time; run muster backup upload").report());
        }
    }

    private static void attempt(final Runnable reading)
    {
        try
        {
            reading.run();
        }
        catch (final CodedException | UncheckedIOException ignore)
        {
            // The next backup reports a directory that cannot be read.
        }
    }

    private void copyErasures()
    {
        if (kept.lastGood().isPresent() && new BackupFolder(kept.dir()).keepErasuresOf(plan.data()))
        {
            uploaded = null;
        }
    }

    /** Returns the problem, or null. */
    private synchronized String backUpIfDue() throws InterruptedException
    {
        try
        {
            copyErasures();
            // The time of the files counts, so a restart does not change the schedule. A time in the future means that
            // the clock was set back.
            if (kept.lastGood().isPresent() && Math.abs(System.currentTimeMillis() - kept.lastGoodMs()) < intervalMs)
            {
                return null;
            }
            return backUp();
        }
        catch (final CodedException | UncheckedIOException ex)
        {
            return ex.getMessage();
        }
    }

    /**
     * Makes a backup now, also if the schedule is off, and holds it as the way back from an upgrade.
     *
     * @throws CodedException SERVER_BACKUP_FAILED.
     */
    synchronized Path backUpBeforeFinalize() throws InterruptedException
    {
        // Without a schedule, the backups in the directory are those of the operator.
        final String problem = intervalMs > 0 ? backUp() : problemOf(form.run(plan.data(), kept.dir()));
        if (problem != null)
        {
            throw ErrorCode.SERVER_BACKUP_FAILED.exception(problem);
        }
        return kept.holdLastGood();
    }

    /** Returns the problem, or null. */
    private String backUp() throws InterruptedException
    {
        // A lower server.backupsKept must also free a full disk.
        kept.prune(keep, limits);
        String problem = budget.makeRoomForBackup();
        if (problem == null)
        {
            problem = problemOf(form.run(plan.data(), kept.dir()));
        }
        if (problem == null)
        {
            kept.lastGood();
            kept.prune(keep, limits);
            budget.onBackup();
        }
        return problem;
    }

    /** Uploads the newest backup. So a failed upload is repeated after each pause, and holds back no local backup. */
    private void uploadIfMissing() throws InterruptedException
    {
        try
        {
            final Path newest = form.isUploaded() ? kept.lastGood().orElse(null) : null;
            if (newest != null && !newest.equals(uploaded))
            {
                final String problem = problemOf(form.upload(newest, keep));
                uploaded = problem == null ? newest : null;
                form.onUpload(newest, problem);
            }
        }
        catch (final CodedException | UncheckedIOException ignore)
        {
            // The backup has reported a directory that cannot be read.
        }
    }

    /** Runs {@code muster backup}, and once more if a pause may have failed it. Returns the problem, or null. */
    private String problemOf(final List<String> arguments) throws InterruptedException
    {
        final long pausedNs = RunClock.INSTANCE.pausedNs();
        final String problem = problemOfAttempt(arguments);
        return problem != null && RunClock.INSTANCE.wasHeldUp(pausedNs) ? problemOfAttempt(arguments) : problem;
    }

    private String problemOfAttempt(final List<String> arguments) throws InterruptedException
    {
        final List<String> command =
            new ArrayList<>(launcher.apply(JvmCommandLine.quickStart(MasterMemory.jvmFlag(), "-Xms16m")));
        command.add("backup");
        command.addAll(arguments);
        final String name = "backup " + arguments.get(0);
        try
        {
            final Process process = Preflight.start(new ProcessBuilder(command).redirectErrorStream(true));
            MemoryLimit.endFirst(process);
            final AtomicReference<String> error = new AtomicReference<>();
            final Thread logger = new Thread(() -> log(process, error), "backup-log");
            logger.start();
            try
            {
                if (!process.waitFor(COMMAND_HOURS_MAX, TimeUnit.HOURS))
                {
                    process.toHandle().destroyForcibly();
                    return name + " has not ended within " + COMMAND_HOURS_MAX + " hours";
                }
                logger.join(LOG_MS_MAX);
                return process.exitValue() == 0 ? null : name + " has ended with the status " + process.exitValue() +
                    Objects.requireNonNullElse(error.get(), process.exitValue() != KILLED ? "" :
                    ": it was killed, as the kernel does when the machine has too little memory");
            }
            finally
            {
                process.toHandle().destroy();
            }
        }
        catch (final IOException ex)
        {
            return name + " cannot start: " + ex.getMessage();
        }
    }

    private static void log(final Process process, final AtomicReference<String> error)
    {
        process.inputReader().lines().forEach((line) ->
        {
            System.out.println("backup: " + line.strip());
            if (line.matches("muster: M\\d{4} .*"))
            {
                error.set(line.substring("muster".length()));
            }
        });
    }

    @Override
    public void close()
    {
        stop.countDown();
        thread.interrupt();
        budget.close();
        if (intervalMs > 0)
        {
            final Thread last = Thread.ofPlatform().daemon().name("last-upload").start(this::saveErasures);
            if (!Await.within(LAST_UPLOAD_MS, () -> !last.isAlive()))
            {
                last.interrupt();
            }
        }
    }
}

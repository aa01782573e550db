package io.muster.server;

import io.muster.master.MasterMemory;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.Settings;
import io.muster.operations.local.JvmCommandLine;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Makes and prunes the backups of a server, by the commands that an operator would use. They run in a process of their
 * own: the check of a backup replays it, which needs the memory of a second master, and closing a database file would
 * release the locks that the world node has on it.
 */
final class BackupSchedule implements AutoCloseable
{
    /** No backup begins so soon after the start, or after a failed one. */
    private static final long PAUSE_MS = TimeUnit.MINUTES.toMillis(5);

    private final long intervalMs;
    private final int keep;
    private final Path data;
    private final Path dir;
    private final UnaryOperator<List<String>> launcher;
    private final CountDownLatch stop = new CountDownLatch(1);
    private final Thread thread = new Thread(this::run, "backups");

    BackupSchedule(final Settings settings, final Path data, final Path dir, final UnaryOperator<List<String>> launcher)
    {
        intervalMs = TimeUnit.NANOSECONDS.toMillis(settings.durationNs(
            "server.backupInterval", "6h", "0s", "720h", "time between two backups into admin.backupDir; 0s: none"));
        keep = settings.count("server.backupsKept", 8, 1, 100_000, "backups to retain; older ones are deleted");
        this.data = data;
        this.dir = dir;
        this.launcher = launcher;
    }

    void start()
    {
        if (intervalMs > 0)
        {
            thread.setDaemon(true);
            thread.start();
        }
    }

    private void run()
    {
        try
        {
            while (!stop.await(Math.min(intervalMs, PAUSE_MS), TimeUnit.MILLISECONDS))
            {
                // A time in the future means that the clock was set back.
                if (Math.abs(System.currentTimeMillis() - lastMs()) >= intervalMs &&
                    succeeds("run", "--data", data.toString()))
                {
                    succeeds("prune", "--keep", String.valueOf(keep));
                }
            }
        }
        catch (final InterruptedException ignore)
        {
            // The server stops.
        }
    }

    /** Returns the time of the newest complete backup, so that a restart does not change the schedule; or 0. */
    private long lastMs()
    {
        return Stream.of(Objects.requireNonNullElse(dir.toFile().listFiles(), new File[0]))
            .filter((backup) -> backup.getName().matches("\\d{4}-.*Z(-\\d+)?")).mapToLong(File::lastModified)
            .max().orElse(0);
    }

    private boolean succeeds(final String... arguments) throws InterruptedException
    {
        final List<String> command = new ArrayList<>(launcher.apply(JvmCommandLine.quickStart(MasterMemory.jvmFlag())));
        command.add("backup");
        command.addAll(List.of(arguments));
        command.addAll(List.of("--to", dir.toString()));
        String problem;
        try
        {
            final Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
            CompletableFuture.runAsync(() -> log(process), (task) -> new Thread(task, "backup-log").start());
            try
            {
                problem = process.waitFor() == 0 ? null : "has ended with the status " + process.exitValue();
            }
            finally
            {
                process.toHandle().destroy();
            }
        }
        catch (final IOException ex)
        {
            problem = "cannot start: " + ex.getMessage();
        }
        if (problem != null)
        {
            System.err.println(ErrorCode.SERVER_BACKUP_FAILED.exception("backup " + arguments[0] + " " + problem)
                .report());
        }
        return problem == null;
    }

    private static void log(final Process process)
    {
        process.inputReader().lines().forEach((line) -> System.out.println("backup: " + line.strip()));
    }

    @Override
    public void close()
    {
        stop.countDown();
        thread.interrupt();
    }
}

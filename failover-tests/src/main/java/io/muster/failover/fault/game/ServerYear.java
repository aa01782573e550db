package io.muster.failover.fault.game;

import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultRequirement;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.failover.fault.store.StoreFault;
import io.muster.node.Await;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import io.muster.replay.backup.BackupFolder;
import io.muster.replay.backup.BackupMetrics;
import io.muster.replay.backup.StoreFiles;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Lets three times the size of its volume pass through a server, while players earn coins and nobody deletes a file.
 * Then another program takes most of the volume, and the server must report that, and start again after a stop.
 * <p>
 * The backups are the server's own. The players of a drill would need days for so many captures, so the drill adds
 * closed capture files itself. Like a node, it adds none below {@code capture.diskMin}.
 */
public final class ServerYear implements StoreFault
{
    private static final int TURNOVERS = 3;
    private static final int STORE_BYTES = 16 << 20;
    private static final byte[] FILE = new byte[4 << 20];
    private static final long CAPTURE_FLOOR_BYTES = 268L << 20;
    private static final long CROWDED_BYTES = 150L << 20;
    private static final long YEAR_MS_MAX = TimeUnit.MINUTES.toMillis(10);
    private static final long ALERT_MS = 90_000;
    private static final long PAUSE_MS = 250;
    private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern("uuuuMMdd-HHmm", Locale.ROOT);

    private final Set<Path> backups = new HashSet<>();
    private LocalDateTime captured = LocalDateTime.of(2001, 1, 1, 0, 0);
    private long captureBytes;
    private long backupBytes;

    @Override
    public String name()
    {
        return "serve-year";
    }

    @Override
    public String description()
    {
        return "three times a server's volume in captures and backups, then a start on a crowded disk";
    }

    @Override
    public Set<FaultRequirement> requirements()
    {
        return Set.of(FaultRequirement.SMALL_SERVER_DISK);
    }

    @Override
    public boolean isOfServer()
    {
        return true;
    }

    @Override
    public boolean takesDatabaseAway()
    {
        return true;
    }

    @Override
    public boolean mayStopNodes()
    {
        return true;
    }

    @Override
    public int injectionsMax()
    {
        return 1;
    }

    @Override
    public void prepare(final ClusterPlan plan)
    {
        plan.with(ProcessKind.MASTER, "server.backupInterval", "20s").with(ProcessKind.GAME, "capture.roll", "1m");
    }

    @Override
    public List<String> expectedLogLines()
    {
        final List<String> lines = new ArrayList<>(LoseServer.stopped().expectedLogLines());
        lines.add("disk: older backups that gave way .*");
        lines.add("(backup: muster: M0317|muster: M1204 .*M0317|muster: M0111 capture suspended:) .*");
        lines.add("muster: capturing again .*");
        return lines;
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final LocalNode master = cluster.masters().get(0);
        final Path data = cluster.directory(master);
        try
        {
            growStore(data);
            passYear(cluster, master, data);
            restartCrowded(cluster, master, data);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        BackupMetrics.read(data.resolve("backups")).problem()
            .ifPresent((problem) -> cluster.addViolation("no good backup is left: " + problem.getMessage()));
        return (captureBytes >> 20) + " MiB of captures and " + backups.size() + " backups of " + (backupBytes >> 20) +
            " MiB passed through " + (data.toFile().getTotalSpace() >> 20) + " MiB";
    }

    /** Makes the store so large that the volume has no room for all backups. */
    private static void growStore(final Path data)
    {
        try (Connection store =
            DriverManager.getConnection("jdbc:sqlite:" + StoreFiles.in(data).dir().resolve("store.db"));
            Statement statement = store.createStatement())
        {
            statement.execute("PRAGMA busy_timeout = " + NOTICE_MS);
            statement.execute("CREATE TABLE ballast AS SELECT randomblob(" + STORE_BYTES + ")");
        }
        catch (final SQLException ex)
        {
            throw new IllegalStateException("the store cannot be grown: " + ex, ex);
        }
    }

    private void passYear(final FaultyCluster cluster, final LocalNode master, final Path data) throws IOException
    {
        final LocalNode game = cluster.processes().nodes(ProcessKind.GAME).get(0);
        final ProcessHandle server = master.process().orElseThrow();
        final long untilNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(YEAR_MS_MAX);
        boolean hasDropped = false;
        while (!hasDropped || captureBytes + backupBytes < TURNOVERS * data.toFile().getTotalSpace())
        {
            require(System.nanoTime() - untilNs < 0, "too few captures or backups have given way");
            require(server.isAlive(), "the server has ended");
            require(!hasAlert(cluster, master, "MusterBackupFailed"), "a backup has failed");
            require(cluster.counter(game, "capture_suspended") == 0, "the capture was suspended");
            hasDropped |= hasAlert(cluster, master, "MusterBackupsDropped");
            countBackups(data);
            // Players capture next to nothing in the seconds of a backup, while the drill would take the backup's room.
            while (data.toFile().getUsableSpace() > CAPTURE_FLOOR_BYTES && server.children().findAny().isEmpty())
            {
                captured = captured.plusMinutes(1);
                Files.write(data.resolve(game.name()).resolve(NAME.format(captured) + ".cq4.zip"), FILE);
                captureBytes += FILE.length;
            }
            Await.delay(PAUSE_MS);
        }
        require(textOf(cluster, master, "fact_disk").matches(".* \\d+ days?.*"), "the status has no days");
    }

    private void countBackups(final Path data) throws IOException
    {
        final List<Path> present = new BackupFolder(data.resolve("backups")).backups();
        require(backups.isEmpty() || !present.isEmpty(), "all backups were deleted");
        if (!present.isEmpty() && backups.add(present.get(present.size() - 1)))
        {
            try (Stream<Path> files = Files.walk(present.get(present.size() - 1)))
            {
                backupBytes += files.filter(Files::isRegularFile).mapToLong((file) -> file.toFile().length()).sum();
            }
        }
    }

    private static void restartCrowded(final FaultyCluster cluster, final LocalNode master, final Path data)
        throws IOException
    {
        try (OutputStream filler = Files.newOutputStream(data.resolve("filler"), StandardOpenOption.CREATE_NEW))
        {
            final long untilNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ALERT_MS);
            do
            {
                require(System.nanoTime() - untilNs < 0, "the alerts about the disk and the backups are missing");
                Await.delay(PAUSE_MS);
                while (data.toFile().getUsableSpace() > CROWDED_BYTES)
                {
                    filler.write(FILE);
                }
            }
            while (!hasAlert(cluster, master, "MusterBackupFailed") || !hasAlert(cluster, master, "MusterDiskRunsOut"));
        }
        cluster.stop(master);
        IneffectiveFaultException.unless(
            data.toFile().getUsableSpace() < CAPTURE_FLOOR_BYTES - STORE_BYTES, "the disk was not crowded");
        cluster.restart(master);
        cluster.awaitAllHealthy();
    }

    private static boolean hasAlert(final FaultyCluster cluster, final LocalNode master, final String name)
    {
        return !textOf(cluster, master, "alert_" + name).isEmpty();
    }

    private static String textOf(final FaultyCluster cluster, final LocalNode master, final String key)
    {
        return cluster.processes().status(master).map((status) -> status.values().path(key).asText()).orElse("");
    }

    private static void require(final boolean holds, final String violation)
    {
        if (!holds)
        {
            throw new IllegalStateException(violation);
        }
    }
}

package io.muster.benchmarks.directory;

import io.muster.benchmarks.directory.report.EngineMeasurements;
import io.muster.benchmarks.directory.workload.Population;
import io.muster.codecs.ClusterSetting;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.slab.Hash64;
import io.muster.master.engine.snapshot.SnapshotReader;
import io.muster.master.engine.snapshot.SnapshotWriter;
import io.muster.master.snapshot.BackgroundSnapshot;
import io.muster.master.snapshot.SnapshotCounters;
import io.muster.node.status.Counters;
import io.muster.operations.progress.ProgressLine;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * The main class of a process that measures snapshots of the master's directories: {@code SnapshotRun USERS FILE}.
 * <p>
 * An archive records them while users change, {@value #CHANGES_PER_SECOND} times a second. The pause is the longest
 * time that a change had to wait. Since other processes can cause longer ones, the shortest pause of several snapshots
 * counts.
 */
final class SnapshotRun
{
    private static final int CHANGES_PER_SECOND = 20_000;
    private static final int TIMES = 3;
    private static final int WARM_UP_USERS = 50_000;
    private static final long SILENCE_MAX_MS = 1_000;
    private static final int NODES_MAX = 4;
    private static final int OUTBOX_BYTES_MAX = EngineSettings.OUTBOX_BYTES_MIN;
    private static final int INSTANCES_MAX = 1_000;
    private static final double BYTES_PER_MB = 1e6;
    private static final double NS_PER_MS = 1e6;
    private static final double NS_PER_S = 1e9;

    private final ProgressLine steps = new ProgressLine("muster");
    private final EngineMeasurements measurements;
    private final int users;
    private final SnapshotArchive archive;
    private final BackgroundSnapshot snapshot;
    private long changes;

    private SnapshotRun(final int users, final EngineMeasurements measurements, final SnapshotArchive archive)
    {
        this.users = users;
        this.measurements = measurements;
        this.archive = archive;
        snapshot = new BackgroundSnapshot(archive::connect, () -> {}, new SnapshotCounters(new Counters()));
    }

    public static void main(final String[] args) throws IOException
    {
        ParentWatchdog.start();
        final EngineMeasurements measurements = new EngineMeasurements();
        final Path dir = Files.createTempDirectory("muster-snapshot-");
        try (SnapshotArchive archive = new SnapshotArchive(dir))
        {
            new SnapshotRun(WARM_UP_USERS, new EngineMeasurements(), archive).run();
            new SnapshotRun(Integer.parseInt(args[0]), measurements, archive).run();
        }
        finally
        {
            IoUtil.delete(dir.toFile(), true);
        }
        measurements.write(Path.of(args[1]));
    }

    private void run()
    {
        final long recordingId = write(newDirectories());
        // Frees the direct buffers of the written directories, which the collector releases.
        System.gc();
        restore(recordingId);
        archive.purge(recordingId);
    }

    private long write(final Directories directories)
    {
        fill(directories);
        measurements.put("bytesPerMasterUser", (double)directories.users().table().bytes() / users);
        long pauseNs = Long.MAX_VALUE;
        long recordingId = 0;
        for (int time = 1; time <= TIMES; time++)
        {
            if (time > 1)
            {
                archive.purge(recordingId);
            }
            steps.begin(String.format(Locale.ROOT, "writing a snapshot of %,d users, %d of %d", users, time, TIMES));
            final long startNs = System.nanoTime();
            recordingId = archive.begin((publication, counters) -> snapshot.begin((sink) ->
            {
                final SnapshotWriter writer =
                    new SnapshotWriter(directories, new LogClock(SILENCE_MAX_MS), directories.digest(), sink);
                writer.allowChanges();
                return writer;
            }, publication, counters));
            pauseNs = Math.min(pauseNs, changeUntilComplete(directories.users(), startNs));
            measurements.put("snapshotMBPerSecond",
                archive.bytes(recordingId) / BYTES_PER_MB / ((System.nanoTime() - startNs) / NS_PER_S));
        }
        measurements.put("snapshotPauseMs", pauseNs / NS_PER_MS);
        return recordingId;
    }

    /** Changes users at a fixed rate from the start of a snapshot to its end. @return the longest wait of a change. */
    private long changeUntilComplete(final UserDirectory directory, final long startNs)
    {
        final long intervalNs = TimeUnit.SECONDS.toNanos(1) / CHANGES_PER_SECOND;
        long worstNs = 0;
        long dueNs = startNs;
        while (snapshot.isActive())
        {
            while (dueNs <= System.nanoTime())
            {
                change(directory);
                worstNs = Math.max(worstNs, System.nanoTime() - dueNs);
                dueNs += intervalNs;
            }
            snapshot.poll();
        }
        return worstNs;
    }

    /** Moves a user into an instance, or out of it. */
    private void change(final UserDirectory directory)
    {
        final int user = directory.byId(1 + Math.floorMod(Hash64.of(changes++), users));
        if (directory.instanceId(user) != 0)
        {
            directory.unseat(user);
        }
        else
        {
            directory.seat(user, 1 + Math.floorMod(Hash64.of(changes), INSTANCES_MAX), 0);
        }
    }

    private void restore(final long recordingId)
    {
        steps.begin(String.format(Locale.ROOT, "restoring %,d users", users));
        final Directories directories = newDirectories();
        final long bytes = archive.bytes(recordingId);
        final long startNs = System.nanoTime();
        final SnapshotReader reader = new SnapshotReader(directories, new LogClock(SILENCE_MAX_MS));
        archive.read(recordingId, reader::read);
        final long digest = reader.finish();
        final long ns = System.nanoTime() - startNs;
        if (directories.users().count() != users || directories.digest() != digest)
        {
            throw new IllegalStateException("the restored directories differ from the written ones");
        }
        measurements.put("restoreMBPerSecond", bytes / BYTES_PER_MB / (ns / NS_PER_S));
        measurements.put("restoreSeconds", ns / NS_PER_S);
    }

    private Directories newDirectories()
    {
        return new Directories(EngineSettings.DEFAULT
            .with(ClusterSetting.NODES_MAX, NODES_MAX)
            .with(ClusterSetting.USERS_MAX, users)
            .with(ClusterSetting.INSTANCES_MAX, INSTANCES_MAX)
            .with(ClusterSetting.OUTBOX_BYTES_MAX, OUTBOX_BYTES_MAX));
    }

    private void fill(final Directories directories)
    {
        final Population population = new Population(users);
        final UnsafeBuffer name = new UnsafeBuffer(0, 0);
        for (int i = 0; i < users; i++)
        {
            name.wrap(population.name(i).getBytes(StandardCharsets.US_ASCII));
            final int user = directories.users().open(population.id(i), name, population.row(i).seenMs());
            if (population.row(i).instance() != 0)
            {
                directories.users().seat(user, population.row(i).instance(), 0);
            }
            steps.update("filling the master's directories", i, users);
        }
    }
}

package io.muster.master.cluster.disk;

import io.muster.master.cluster.MasterCluster;
import io.muster.master.recording.ValidSnapshots;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Old snapshots and the log before them are deleted, but everything that recovery needs is retained. */
@Tag("disks")
class PurgeIT
{
    private LoadedCluster loaded;
    private MasterCluster cluster;

    @TempDir
    Path dir;

    @BeforeEach
    void start()
    {
        loaded = new LoadedCluster(dir, Map.of());
        cluster = loaded.cluster;
    }

    @AfterEach
    void stop()
    {
        CloseHelper.close(loaded);
    }

    @Test
    void shouldRetainTwoSnapshotsAndRecoverFromThem()
    {
        loaded.takeSnapshots(4);
        for (int id = 0; id < MasterCluster.MEMBERS; id++)
        {
            final int member = id;
            loaded.await("two snapshots purged", () -> cluster.status(member, "snapshots_purged_total") == 2);
            assertTrue(cluster.status(member, "log_start_position") > 0, cluster::output);
            assertTrue(cluster.status(member, "log_segments_purged_total") > 0, cluster::output);
        }
        final int member = cluster.awaitFollower();
        assertEquals(0, cluster.member(member).stop(), cluster::output);
        final long logStart = firstLogFile(member);
        assertTrue(logStart > 0 && logStart <= new SnapshotFiles(dirOf(member)).positions().get(1), "at " + logStart);
        recover(member, 0);
        assertEquals(2, ValidSnapshots.of(dirOf(member).resolve("cluster").toFile()).snapshots().size());
        assertEquals(0, cluster.status(member, "snapshots_purged_total"), "purged snapshots are not purged again");
    }

    @Test
    void shouldRecoverFromTheOlderSnapshotWhenTheNewestIsCorrupt()
    {
        loaded.takeSnapshots(4);
        final int member = cluster.awaitFollower();
        loaded.await("two snapshots purged", () -> cluster.status(member, "snapshots_purged_total") == 2);
        assertEquals(0, cluster.member(member).stop(), cluster::output);
        new SnapshotFiles(dirOf(member)).flipABit(SnapshotFiles.OF_SERVICE);
        recover(member, 1);
    }

    @Test
    void shouldNotCountACorruptSnapshotAsRetained()
    {
        loaded.takeSnapshots(2);
        final int member = cluster.awaitFollower();
        assertEquals(0, cluster.member(member).stop(), cluster::output);
        final long older = new SnapshotFiles(dirOf(member)).positions().get(1);
        new SnapshotFiles(dirOf(member)).older(1).flipABit(SnapshotFiles.OF_SERVICE);
        recover(member, 0);
        loaded.await("a corrupt snapshot", () -> cluster.status(member, "snapshots_damaged_total") == 1);
        loaded.await("the log's start", () -> cluster.status(member, "log_start_position") >= 0);
        assertTrue(cluster.status(member, "log_start_position") <= older, cluster::output);
        assertEquals(0, cluster.status(member, "snapshots_purged_total"));

        loaded.takeSnapshots(1);
        loaded.await("the corrupt one to be purged", () -> cluster.status(member, "snapshots_purged_total") == 1);
    }

    private void recover(final int member, final int snapshotsRefused)
    {
        cluster.member(member).start();
        loaded.awaitEqualDigests(member, cluster.awaitLeader());
        assertEquals(loaded.users(), cluster.status(member, "users"));
        assertEquals(snapshotsRefused, cluster.status(member, "snapshots_refused_total"));
    }

    /** Returns the start position of the first file of the log. */
    private long firstLogFile(final int member)
    {
        final long log = ValidSnapshots.of(dirOf(member).resolve("cluster").toFile()).logRecordingId();
        try (Stream<Path> files = Files.list(dirOf(member).resolve("archive")))
        {
            return files.map((file) -> file.getFileName().toString())
                .filter((name) -> name.matches(log + "-\\d+\\.rec"))
                .mapToLong((name) -> Long.parseLong(name.substring(name.indexOf('-') + 1, name.length() - 4)))
                .min().orElseThrow();
        }
        catch (final IOException ex)
        {
            throw new AssertionError(ex);
        }
    }

    private Path dirOf(final int member)
    {
        return dir.resolve("master-" + member);
    }
}

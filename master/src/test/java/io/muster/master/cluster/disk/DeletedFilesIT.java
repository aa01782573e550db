package io.muster.master.cluster.disk;

import io.aeron.cluster.RecordingLog;
import io.muster.master.cluster.MasterCluster;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A replica whose files are deleted or replaced stops with an error code, and rejoins with the state of the others. */
@Tag("disks")
class DeletedFilesIT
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
        loaded.enter(100);
    }

    @AfterEach
    void stop()
    {
        CloseHelper.close(loaded);
    }

    @Test
    void shouldStopALeaderWhoseDirectoryWasDeleted()
    {
        final int leader = cluster.awaitLeader();

        IoUtil.delete(dirOf(leader).toFile(), true);

        expectStopAndRejoin(leader, dirOf(leader));
    }

    @Test
    void shouldStopAFollowerThatLostAPartOfItsFiles() throws IOException
    {
        loaded.purge();
        final int member = cluster.awaitFollower();
        for (final Path part : List.of(
            cluster.driverDirOf(member), dirOf(member).resolve("archive"), dirOf(member).resolve("cluster")))
        {
            IoUtil.delete(part.toFile(), true);
            expectStopAndRejoin(member, part);
        }
        final Path log = dirOf(member).resolve("cluster").resolve(RecordingLog.RECORDING_LOG_FILE_NAME);
        Files.move(Files.copy(log, dir.resolve("copy")), log, StandardCopyOption.REPLACE_EXISTING);
        expectStopAndRejoin(member, log);
    }

    /** The consensus module has its own view of the recording log, so only the purge fails on a wrong entry. */
    @Test
    void shouldNotCallAStopSafeWhileAnotherReplicaKeepsFailing() throws IOException
    {
        final int leader = cluster.awaitLeader();
        final int member = cluster.awaitFollower();
        final Path log = dirOf(member).resolve("cluster").resolve(RecordingLog.RECORDING_LOG_FILE_NAME);
        loaded.await("a safe stop", () -> cluster.member(leader).page("/stopsafe").startsWith("safe"));
        final byte[] intact = Files.readAllBytes(log);
        final byte[] termOfAnotherLog = Arrays.copyOf(intact, 64);
        termOfAnotherLog[RecordingLog.RECORDING_ID_OFFSET] = 99;

        Files.write(log, termOfAnotherLog, StandardOpenOption.APPEND);

        loaded.await("a failing replica", () -> cluster.member(member).page("/readyz").contains("keeps failing"));
        assertTrue(cluster.member(leader).page("/stopsafe").startsWith("not safe"), cluster::output);
        assertTrue(cluster.status(member, "errors_total") < 1_000, cluster::output);
        Files.write(log, intact);
        loaded.await("a safe stop again", () -> cluster.member(leader).page("/stopsafe").startsWith("safe"));
    }

    private void expectStopAndRejoin(final int member, final Path lost)
    {
        loaded.await("the end of the replica", () -> !cluster.member(member).isAlive());
        assertEquals(3, cluster.member(member).awaitEnd(), cluster::output);
        assertTrue(cluster.member(member).output().contains("M0880 " + lost), cluster::output);

        loaded.enter(10);
        cluster.member(member).start();
        loaded.awaitEqualDigests(member, cluster.awaitLeader());
        assertEquals(loaded.users(), cluster.status(member, "users"));
    }

    private Path dirOf(final int member)
    {
        return dir.resolve("master-" + member);
    }
}

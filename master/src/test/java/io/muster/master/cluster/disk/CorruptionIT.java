package io.muster.master.cluster.disk;

import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.RecordingLog;
import io.muster.master.cluster.MasterCluster;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A replica with corrupt files, other than its snapshots, recovers the state of the others. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("disks")
class CorruptionIT
{
    private static final int SEGMENT_BYTES = 64 * 1024;
    private static final long FIRST_ENTRY_END = 96;
    /** No checksum covers the header of a frame, or the gap before the next one. */
    private static final long IN_FIRST_ENTRY = 50;

    @TempDir
    static Path dir;

    private LoadedCluster loaded;
    private MasterCluster cluster;

    @BeforeAll
    void start()
    {
        loaded = new LoadedCluster(dir, Map.of("master.keepSnapshots", "0"));
        cluster = loaded.cluster;
        loaded.takeSnapshots(1);
        loaded.enter(100);
    }

    @AfterAll
    void stop()
    {
        CloseHelper.close(loaded);
    }

    @Test
    void shouldReplaceItsFilesWhenTheCatalogIsTruncated()
    {
        final int member = stopAFollower();
        cutOff(archive(member).resolve("archive.catalog"), 100);
        recover(member, true);
    }

    @Test
    void shouldReplaceItsFilesWhenTheCatalogHasAFlippedBit()
    {
        final int member = stopAFollower();
        flip(archive(member).resolve("archive.catalog"), 2);
        recover(member, true);
    }

    @Test
    void shouldReplaceItsFilesWhenTheRecordingLogIsTruncated()
    {
        final int member = stopAFollower();
        cutOff(recordingLog(member), 70);
        recover(member, true);
    }

    @Test
    void shouldRebuildTheRecordingLogWhenItHasAWrongTerm()
    {
        final int member = stopAFollower();
        flip(recordingLog(member), lastTermAt(member) + RecordingLog.LEADERSHIP_TERM_ID_OFFSET);
        final String output = recover(member, false);
        assertTrue(output.contains("M0144"), output);
    }

    /**
     * A power failure of all machines can leave the same wrong position on each of them. If all moved their files
     * aside, none would lead.
     */
    @Test
    void shouldRebuildTheRecordingLogsOfAllReplicasAtOnce()
    {
        beginATerm();
        cluster.repair();
        IntStream.range(0, MasterCluster.MEMBERS).forEach((member) -> cluster.member(member).kill());
        IntStream.range(0, MasterCluster.MEMBERS).forEach((member) -> write(recordingLog(member),
            lastTermAt(member) + RecordingLog.TERM_BASE_LOG_POSITION_OFFSET, FIRST_ENTRY_END));

        final List<Integer> outputBefore = IntStream.range(0, MasterCluster.MEMBERS)
            .mapToObj((member) -> cluster.member(member).output().length()).toList();
        cluster.repair();
        for (int member = 0; member < MasterCluster.MEMBERS; member++)
        {
            final String output = cluster.member(member).output().substring(outputBefore.get(member));
            assertTrue(output.contains("M0144") && !output.contains("M0141"), output);
        }
        loaded.enter(10);
    }

    @Test
    void shouldReplaceItsFilesWhenTheRecordingLogNamesAWrongRecording()
    {
        final int member = stopAFollower();
        flip(recordingLog(member), lastTermAt(member) + RecordingLog.RECORDING_ID_OFFSET);
        recover(member, true);
    }

    @Test
    void shouldReplaceItsFilesWhenItsVotesAreUnreadable()
    {
        final int member = stopAFollower();
        cutOff(cluster(member).resolve(NodeStateFile.FILENAME), 20);
        recover(member, true);
    }

    @Test
    void shouldReplaceItsFilesWhenTheLogHasAFlippedBitAfterTheSnapshot()
    {
        final int member = stopAFollower();
        final long position = new SnapshotFiles(dirOf(member)).positions().get(0) + 200;
        final long base = position / SEGMENT_BYTES * SEGMENT_BYTES;
        flip(archive(member).resolve(logId(member) + "-" + base + ".rec"), position - base);
        recover(member, true);
    }

    @Test
    void shouldIgnoreAFlippedBitInTheLogBeforeTheSnapshot()
    {
        final int member = stopAFollower();
        final long base = firstLogFile(member);
        final Path file = archive(member).resolve(logId(member) + "-" + base + ".rec");
        flip(file, 3_000);
        recover(member, base >= new SnapshotFiles(dirOf(member)).positions().get(0) - 3_000);
        flip(file, 3_000);
    }

    @Test
    void shouldCopyTheLogOfAnotherReplicaWhenThatOfTheLeaderHasAFlippedBit()
    {
        final int leader = cluster.awaitLeader();
        final int member = stopAFollower();
        final Path file = archive(leader).resolve(logId(leader) + "-0.rec");
        flip(file, IN_FIRST_ENTRY);
        cutOff(cluster(member).resolve(NodeStateFile.FILENAME), 20);

        recover(member, true);

        assertTrue(cluster.member(leader).output().contains("M0147"), cluster::output);
        flip(file, IN_FIRST_ENTRY);
    }

    private int stopAFollower()
    {
        final int member = cluster.awaitFollower();
        assertEquals(0, cluster.member(member).stop(), cluster::output);
        return member;
    }

    /** Begins a term after the snapshot. */
    private void beginATerm()
    {
        assertEquals(0, cluster.member(cluster.awaitLeader()).stop(), cluster::output);
        loaded.enter(10);
    }

    /** Returns what the member printed. */
    private String recover(final int member, final boolean isReplaced)
    {
        final int outputBefore = cluster.member(member).output().length();
        cluster.member(member).start();
        loaded.awaitEqualDigests(member, cluster.awaitLeader());
        assertEquals(loaded.users(), cluster.status(member, "users"));
        assertEquals(0, cluster.status(member, "disagreements_total"));
        final String newOutput = cluster.member(member).output().substring(outputBefore);
        assertEquals(isReplaced, newOutput.contains("M0141"), newOutput);
        loaded.enter(10);
        return newOutput;
    }

    private long lastTermAt(final int member)
    {
        try (RecordingLog log = new RecordingLog(cluster(member).toFile(), false))
        {
            // Entries without an endpoint are 64 bytes long.
            return 64L * log.findLastTerm().entryIndex;
        }
    }

    private long logId(final int member)
    {
        try (RecordingLog log = new RecordingLog(cluster(member).toFile(), false))
        {
            return log.findLastTermRecordingId();
        }
    }

    private long firstLogFile(final int member)
    {
        final String prefix = logId(member) + "-";
        try (Stream<Path> files = Files.list(archive(member)))
        {
            return files.map((file) -> file.getFileName().toString())
                .filter((name) -> name.startsWith(prefix))
                .mapToLong((name) -> Long.parseLong(name.substring(prefix.length(), name.length() - 4)))
                .min().orElseThrow();
        }
        catch (final IOException ex)
        {
            throw new AssertionError(ex);
        }
    }

    private static void flip(final Path file, final long offset)
    {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE))
        {
            final ByteBuffer one = ByteBuffer.allocate(1);
            assertEquals(1, channel.read(one, offset), () -> file + " has no byte " + offset);
            one.put(0, (byte)(one.get(0) ^ 0x10)).flip();
            channel.write(one, offset);
        }
        catch (final IOException ex)
        {
            throw new AssertionError(ex);
        }
    }

    private static void write(final Path file, final long offset, final long value)
    {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE))
        {
            channel.write(ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN).putLong(0, value), offset);
        }
        catch (final IOException ex)
        {
            throw new AssertionError(ex);
        }
    }

    private static void cutOff(final Path file, final long length)
    {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE))
        {
            assertTrue(channel.size() > length, () -> file + " is shorter than that");
            channel.truncate(length);
        }
        catch (final IOException ex)
        {
            throw new AssertionError(ex);
        }
    }

    private static Path recordingLog(final int member)
    {
        return cluster(member).resolve(RecordingLog.RECORDING_LOG_FILE_NAME);
    }

    private static Path archive(final int member)
    {
        return dirOf(member).resolve("archive");
    }

    private static Path cluster(final int member)
    {
        return dirOf(member).resolve("cluster");
    }

    private static Path dirOf(final int member)
    {
        return dir.resolve("master-" + member);
    }
}

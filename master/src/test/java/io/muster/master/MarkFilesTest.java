package io.muster.master;

import io.aeron.cluster.codecs.mark.ClusterComponentType;
import io.aeron.cluster.service.ClusterMarkFile;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.SystemEpochClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

class MarkFilesTest
{
    private static final int ERROR_BYTES = 1024 * 1024;
    private static final int PAGE_BYTES = 4096;
    private static final EpochClock CLOCK = SystemEpochClock.INSTANCE;
    private final MarkFiles marks = new MarkFiles(CLOCK);

    @TempDir
    File dir;

    @Test
    void shouldStartAtOnceAfterAKilledProcess() throws Exception
    {
        final Process process = new ProcessBuilder("cat").start();
        leaveMark(process.pid(), CLOCK.time());
        process.destroyForcibly().waitFor();

        marks.releaseCluster(dir);

        openMark().close();
    }

    @Test
    void shouldRefuseTheDirectoryOfARunningProcess() throws IOException
    {
        final Process process = new ProcessBuilder("cat").start();
        try
        {
            final long nowMs = CLOCK.time();
            leaveMark(process.pid(), nowMs);

            final CodedException refusal = assertThrows(
                CodedException.class, () -> new MarkFiles(() -> nowMs).releaseCluster(dir));
            assertEquals(ErrorCode.DIRECTORY_IN_USE, refusal.error());
        }
        finally
        {
            process.destroyForcibly();
        }
    }

    @Test
    void shouldIgnoreAMarkWithAReusedPid() throws IOException
    {
        final Process process = new ProcessBuilder("cat").start();
        try
        {
            leaveMark(process.pid(), CLOCK.time() - 60_000);
            marks.releaseCluster(dir);

            leaveMark(ProcessHandle.current().pid(), CLOCK.time());
            marks.releaseCluster(dir);

            openMark().close();
        }
        finally
        {
            process.destroyForcibly();
        }
    }

    @Test
    void shouldRemoveAnInvalidMarkFile() throws IOException
    {
        final File file = new File(dir, ClusterMarkFile.FILENAME);
        Files.write(file.toPath(), new byte[100]);

        marks.releaseCluster(dir);

        assertFalse(file.exists());
    }

    @Test
    void shouldLockADirectoryExclusively() throws IOException
    {
        final DirectoryLock first = DirectoryLock.acquire(dir.toPath());
        final CodedException refusal = assertThrows(
            CodedException.class, () -> DirectoryLock.acquire(dir.toPath()));
        assertEquals(ErrorCode.DIRECTORY_IN_USE, refusal.error());
        first.close();

        DirectoryLock.acquire(dir.toPath()).close();
    }

    private void leaveMark(final long pid, final long heardMs)
    {
        try (ClusterMarkFile mark = openMark())
        {
            mark.encoder().pid(pid);
            mark.signalReady(heardMs);
        }
    }

    /** Opens the mark as Aeron does at startup. Throws if the mark looks like that of a running process. */
    private ClusterMarkFile openMark()
    {
        return new ClusterMarkFile(
            new File(dir, ClusterMarkFile.FILENAME),
            ClusterComponentType.CONSENSUS_MODULE,
            ERROR_BYTES,
            CLOCK,
            10_000,
            PAGE_BYTES);
    }
}

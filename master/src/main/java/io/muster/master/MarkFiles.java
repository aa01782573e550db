package io.muster.master;

import io.aeron.archive.ArchiveMarkFile;
import io.aeron.cluster.service.ClusterMarkFile;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.ProcessIds;
import org.agrona.IoUtil;
import org.agrona.concurrent.EpochClock;

import java.io.File;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The mark files in which Aeron's processes record their pid and last activity. A killed process leaves them behind,
 * and Aeron refuses to start for ten seconds. This class releases a mark at once, unless it was updated recently by
 * another running process. The pid alone proves nothing: in a container a restarted process often gets the same one.
 */
final class MarkFiles
{
    private static final long FRESH_MS = TimeUnit.SECONDS.toMillis(10);
    private static final long READ_TIMEOUT_MS = 50;
    /** An expired timestamp. It is not 0, because Aeron waits for a timestamp of 0 to change. */
    private static final long LONG_AGO_MS = 1;
    private static final Consumer<String> NO_LOGGER = (ignored) -> {};

    private final EpochClock clock;

    MarkFiles(final EpochClock clock)
    {
        this.clock = clock;
    }

    /**
     * Releases the marks of a replica's archive and cluster.
     *
     * @throws CodedException DIRECTORY_IN_USE if another running process uses one of the directories.
     */
    void releaseAll(final MasterSettings settings)
    {
        releaseArchive(settings.archiveDir());
        releaseCluster(settings.clusterDir());
    }

    /** @throws CodedException DIRECTORY_IN_USE if a running archive uses the directory. */
    void releaseArchive(final File archiveDir)
    {
        final File file = new File(archiveDir, ArchiveMarkFile.FILENAME);
        if (!file.exists())
        {
            return;
        }
        try (ArchiveMarkFile mark = new ArchiveMarkFile(
            archiveDir, ArchiveMarkFile.FILENAME, clock, READ_TIMEOUT_MS, (version) -> {}, NO_LOGGER))
        {
            refuseIfAlive(file, mark.decoder().pid(), mark.activityTimestampVolatile());
            mark.updateActivityTimestamp(LONG_AGO_MS);
        }
        catch (final IllegalStateException unreadable)
        {
            IoUtil.deleteIfExists(file);
        }
    }

    /** @throws CodedException DIRECTORY_IN_USE if a running consensus module or service uses the directory. */
    void releaseCluster(final File clusterDir)
    {
        releaseCluster(clusterDir, ClusterMarkFile.FILENAME);
        releaseCluster(clusterDir, ClusterMarkFile.markFilenameForService(0));
    }

    private void releaseCluster(final File clusterDir, final String name)
    {
        final File file = new File(clusterDir, name);
        if (!file.exists())
        {
            return;
        }
        try (ClusterMarkFile mark = new ClusterMarkFile(clusterDir, name, clock, READ_TIMEOUT_MS, NO_LOGGER))
        {
            refuseIfAlive(file, mark.decoder().pid(), mark.activityTimestampVolatile());
            mark.updateActivityTimestamp(LONG_AGO_MS);
        }
        catch (final IllegalStateException unreadable)
        {
            IoUtil.deleteIfExists(file);
        }
    }

    private void refuseIfAlive(final File file, final long pid, final long writtenMs)
    {
        // After a step of the clock a mark has a wrong age, and may be from the future.
        if (Math.abs(clock.time() - writtenMs) < FRESH_MS && ProcessIds.wasRunning(pid, writtenMs) ||
            ProcessIds.hasMapped(pid, file.toPath()))
        {
            throw new CodedException(
                ErrorCode.DIRECTORY_IN_USE, file.getParent() + " is in use by the running process " + pid);
        }
    }
}

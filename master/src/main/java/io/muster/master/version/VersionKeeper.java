package io.muster.master.version;

import io.muster.node.error.CodedException;
import io.muster.node.thread.DaemonThreads;
import io.muster.node.version.VersionFile;
import io.muster.node.version.VersionTransfer;
import org.agrona.concurrent.EpochClock;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * Keeps the files of a replica equal to the versions in its log. It fetches from the other replicas what this one has
 * missed, lost or damaged, and deletes what the log has not listed for some time.
 */
public final class VersionKeeper implements AutoCloseable
{
    /** The time for which a backup or a deployment may rely on a file that the log does not list. */
    static final long UNUSED_MS_MAX = TimeUnit.MINUTES.toMillis(10);

    private static final long INTERVAL_MS = 5_000;

    private final Set<VersionFile> checked = new HashSet<>();
    private final ScheduledExecutorService thread = DaemonThreads.scheduled("versions");
    private final VersionFolder folder;
    private final VersionTransfer peers;
    private final ContentKeeper contents;
    private final Supplier<long[]> listed;
    private final EpochClock clock;
    private final long startedMs;

    /** @param listed returns the names of the versions in the log, or null while the replica is not up to date. */
    public VersionKeeper(
        final VersionFolder folder, final VersionTransfer peers, final Supplier<long[]> listed, final EpochClock clock)
    {
        this.folder = folder;
        this.peers = peers;
        this.listed = listed;
        this.clock = clock;
        contents = new ContentKeeper(folder, peers);
        startedMs = clock.time();
    }

    /** Starts the thread of this keeper. */
    public void start()
    {
        thread.scheduleWithFixedDelay(this::poll, INTERVAL_MS, INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    void poll()
    {
        final long nowMs = clock.time();
        final long[] versions = listed.get();
        if (versions != null)
        {
            final List<VersionFile> files = LongStream.of(versions).boxed().flatMap(VersionFile::both).toList();
            checked.retainAll(files);
            files.forEach(this::keep);
            if (nowMs - startedMs >= UNUSED_MS_MAX)
            {
                folder.deleteUnusedSince(nowMs - UNUSED_MS_MAX);
            }
            contents.poll(checked, nowMs);
        }
    }

    /** A file may be missing everywhere for a while, since a node reports its jar before it has stored it. */
    private void keep(final VersionFile file)
    {
        final Path path = folder.pathOf(file);
        try
        {
            if (!VersionFolder.touch(path) || !checked.contains(file) && !file.isIn(path))
            {
                path.toFile().delete();
                peers.fetch(file, path);
            }
            checked.add(file);
        }
        catch (final CodedException notYet)
        {
            checked.remove(file);
        }
    }

    @Override
    public void close()
    {
        thread.shutdownNow();
    }
}

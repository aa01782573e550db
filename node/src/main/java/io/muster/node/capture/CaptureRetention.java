package io.muster.node.capture;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Deletes the oldest files of a capture, so that all files fit into {@code capture.max}.
 * <p>
 * The kernel frees every cached page of a file before the deletion returns, and waits for pages that are being written.
 * That can take longer than a ring lasts under load. So the writer only selects the files, and another thread deletes
 * them.
 */
final class CaptureRetention
{
    private final CaptureSettings settings;
    private final CaptureCounters counters;
    private final Executor executor;
    private CompletableFuture<Void> deletion = CompletableFuture.completedFuture(null);

    CaptureRetention(final CaptureSettings settings, final CaptureCounters counters)
    {
        this(settings, counters, CaptureRetention::startThread);
    }

    CaptureRetention(final CaptureSettings settings, final CaptureCounters counters, final Executor executor)
    {
        this.settings = settings;
        this.counters = counters;
        this.executor = executor;
    }

    /**
     * Starts to make room for a new file. Waits for the previous deletion first, so the limit is never exceeded by more
     * than the new file.
     */
    void makeRoom(final long fileBytes)
    {
        await();
        final List<File> files = CaptureFileReader.list(settings.dir).stream().map(Path::toFile).toList();
        final long excessBytes = files.stream().mapToLong(File::length).sum() + fileBytes - settings.bytesMax;
        if (excessBytes > 0)
        {
            deletion = CompletableFuture.runAsync(() -> deleteOldest(files, excessBytes), executor);
        }
    }

    /** Returns the files whose last message is older than {@code capture.keep}. */
    static List<Path> expired(final CaptureSettings settings, final long nowMs)
    {
        return ClosedCaptures.in(settings.dir, false).stream()
            .filter((file) -> file.toFile().lastModified() < nowMs - settings.keepMs).toList();
    }

    /** Starts to delete files that nobody writes. */
    static void deleteSoon(final List<Path> files)
    {
        startThread(() -> files.forEach(ClosedCaptures::delete));
    }

    /** Waits until the selected files are deleted. */
    void await()
    {
        deletion.join();
    }

    private void deleteOldest(final List<File> files, final long excessBytes)
    {
        long freedBytes = 0;
        for (int i = 0; i < files.size() && freedBytes < excessBytes; i++)
        {
            final long bytes = files.get(i).length();
            if (ClosedCaptures.delete(files.get(i).toPath()))
            {
                freedBytes += bytes;
                counters.filesDropped.increment();
            }
        }
    }

    private static void startThread(final Runnable task)
    {
        final Thread thread = new Thread(task, "delete-captures");
        thread.setDaemon(true);
        thread.start();
    }
}

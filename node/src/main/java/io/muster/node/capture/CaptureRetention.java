package io.muster.node.capture;

import io.muster.node.version.VersionFile;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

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
            final long writtenMs = files.get(i).lastModified();
            if (delete(files.get(i)))
            {
                deleteVersionsUnusedSince(writtenMs - 2 * CaptureSettings.VERSION_MARK_MS);
                freedBytes += bytes;
                counters.filesDropped.increment();
            }
        }
    }

    /** Deletes a file in both forms, since it may have been compressed after it was listed. */
    static boolean delete(final File file)
    {
        CompressedFile.partialOf(file.toPath()).toFile().delete();
        final boolean wasPlain = CompressedFile.plainOf(file.toPath()).toFile().delete();
        return CompressedFile.of(file.toPath()).toFile().delete() || wasPlain;
    }

    private void deleteVersionsUnusedSince(final long epochMs)
    {
        final File[] versions = settings.dir.resolve(VersionFile.FOLDER).toFile().listFiles();
        Stream.of(versions == null ? new File[0] : versions)
            .filter((file) -> file.lastModified() < epochMs).forEach(File::delete);
    }

    private static void startThread(final Runnable task)
    {
        final Thread thread = new Thread(task, "delete-captures");
        thread.setDaemon(true);
        thread.start();
    }
}

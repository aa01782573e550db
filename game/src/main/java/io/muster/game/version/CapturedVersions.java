package io.muster.game.version;

import io.muster.node.Await;
import io.muster.node.capture.CaptureSettings;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.ErrorCode;
import io.muster.node.thread.DaemonThreads;
import io.muster.node.version.VersionFile;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Copies the bundle of each version that an instance has used into the node's capture, so that the capture can be
 * replayed alone. The capture deletes a bundle together with the last file from the time of its use.
 */
public final class CapturedVersions implements AutoCloseable
{
    private static final long CLOSE_MS = 1_000;

    private final ScheduledExecutorService thread = DaemonThreads.scheduled("captured-versions");

    /** Weak, so that the classes of a dropped version can be unloaded before the next mark. */
    private final Set<LoadedVersion> used = Collections.newSetFromMap(new WeakHashMap<>());
    private final Path folder;
    private final Consumer<String> onFailure;

    public CapturedVersions(final Path capture, final Consumer<String> onFailure)
    {
        folder = capture.resolve(VersionFile.FOLDER);
        this.onFailure = onFailure;
        thread.scheduleWithFixedDelay(
            this::markUsed, CaptureSettings.VERSION_MARK_MS, CaptureSettings.VERSION_MARK_MS, TimeUnit.MILLISECONDS);
    }

    /** Copies a version in the background. Any thread may call this. */
    public void add(final LoadedVersion version)
    {
        if (!thread.isShutdown() && version.hold())
        {
            thread.execute(() -> copy(version));
        }
    }

    private void copy(final LoadedVersion version)
    {
        try (InputStream in = Files.newInputStream(version.file()))
        {
            used.add(version);
            if (!Files.exists(DurableFiles.createDirectories(folder).resolve(nameOf(version))))
            {
                DurableFiles.write(folder.resolve(nameOf(version)), in::transferTo);
            }
            markUsed();
        }
        catch (final IOException ex)
        {
            onFailure.accept(ErrorCode.FILE_UNWRITABLE.code() + " the capture lacks " + nameOf(version) + ": " + ex);
        }
        finally
        {
            version.release();
        }
    }

    private void markUsed()
    {
        used.forEach((it) -> folder.resolve(nameOf(it)).toFile().setLastModified(System.currentTimeMillis()));
        used.removeIf(LoadedVersion::isDropped);
    }

    private static String nameOf(final LoadedVersion version)
    {
        return VersionFile.bundleOf(version.name).name();
    }

    @Override
    public void close()
    {
        thread.shutdown();
        Await.within(CLOSE_MS, thread::isTerminated);
    }
}

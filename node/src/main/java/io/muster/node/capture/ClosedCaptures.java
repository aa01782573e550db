package io.muster.node.capture;

import io.muster.node.version.VersionFile;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The files of a capture that may give way to other data. Any thread may use this class. */
public final class ClosedCaptures
{
    private ClosedCaptures()
    {
    }

    /** Returns the files, oldest first. @param isCapturing true if a node may still write the newest file. */
    public static List<Path> in(final Path dir, final boolean isCapturing)
    {
        final List<Path> all = Files.isDirectory(dir) ? CaptureFileReader.list(dir) : List.of();
        return isCapturing && !all.isEmpty() ? all.subList(0, all.size() - 1) : all;
    }

    /** Deletes the oldest file of a capture, and the versions that no later file needs. False if it was gone. */
    public static boolean delete(final Path file)
    {
        final long unusedMs = file.toFile().lastModified() - 2 * CaptureSettings.VERSION_MARK_MS;
        // The file may have been compressed after it was listed.
        CompressedFile.partialOf(file).toFile().delete();
        final boolean wasPlain = CompressedFile.plainOf(file).toFile().delete();
        final boolean isDeleted = CompressedFile.of(file).toFile().delete() || wasPlain;
        if (isDeleted)
        {
            final File[] versions = file.resolveSibling(VersionFile.FOLDER).toFile().listFiles();
            Stream.of(Objects.requireNonNullElse(versions, new File[0]))
                .filter((version) -> version.lastModified() < unusedMs).forEach(File::delete);
        }
        return isDeleted;
    }
}

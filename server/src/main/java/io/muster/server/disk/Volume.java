package io.muster.server.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A file system at one moment.
 *
 * @param id equal for all paths of the file system, also if it is mounted in several places.
 */
record Volume(Object id, long sizeBytes, long freeBytes)
{
    /** Returns the volume of a path, which need not exist yet. */
    static Volume of(final Path path)
    {
        Path existing = path.toAbsolutePath();
        while (!Files.exists(existing) && existing.getParent() != null)
        {
            existing = existing.getParent();
        }
        try
        {
            return new Volume(idOf(existing), existing.toFile().getTotalSpace(), existing.toFile().getUsableSpace());
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** The {@link FileStore}s of two mounts of one device differ, as in a container or under systemd. */
    static Object idOf(final Path existing) throws IOException
    {
        return existing.getFileSystem().supportedFileAttributeViews().contains("unix") ?
            Files.getAttribute(existing, "unix:dev") : Files.getFileStore(existing);
    }
}

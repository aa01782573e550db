package io.muster.node.disk;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.Optional;

/**
 * The file that a path named at one moment. A process can still write to an open file that was deleted or replaced, and
 * no call fails. Only the path shows it. The identity of a file is reliable while some process has the file open.
 *
 * @param key device and inode; null on a system that reports none, where only a deletion is detected.
 */
public record FileIdentity(Path path, Object key)
{
    /** Returns the identity of a file, or empty if it cannot be read. Does not open the file, so its locks stay. */
    public static Optional<FileIdentity> of(final Path path)
    {
        try
        {
            return Optional.of(new FileIdentity(path, keyOf(path)));
        }
        catch (final IOException ex)
        {
            return Optional.empty();
        }
    }

    /** Returns FILE_LOST if the path names another file now, or none. */
    public Optional<CodedException> loss()
    {
        try
        {
            return Objects.equals(key, keyOf(path)) ? Optional.empty() : lost("replaced");
        }
        catch (final NoSuchFileException ex)
        {
            return lost("deleted or moved");
        }
        catch (final IOException ex)
        {
            // A failing disk proves no loss, and the next write reports the failure.
            return Optional.empty();
        }
    }

    private Optional<CodedException> lost(final String how)
    {
        return Optional.of(
            ErrorCode.FILE_LOST.exception(path.toAbsolutePath() + " was " + how + " while this process used it"));
    }

    private static Object keyOf(final Path path) throws IOException
    {
        return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
    }
}

package io.muster.master.recovery;

import io.muster.node.disk.DurableFiles;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A note on disk that invalidates later snapshots. A replica writes it when two others contradict its results, before
 * it stops. The note holds the last position at which another replica had the same result. A snapshot taken after that
 * may be wrong, and without the note the restarted replica would restore it and be contradicted again.
 */
public final class InvalidatedSnapshots
{
    private static final String FILE = "distrust";

    private final Path file;
    private final Path replayed;

    /** @param dir of the replica. */
    public InvalidatedSnapshots(final Path dir)
    {
        file = dir.resolve(FILE);
        replayed = dir.resolve(FILE + ".replayed");
    }

    /** Writes the note and syncs it. @throws UncheckedIOException if that fails. */
    public void invalidateAfter(final long agreedPosition)
    {
        try
        {
            // In place, because an empty note is safer than none.
            DurableFiles.overwrite(file, Long.toString(agreedPosition));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /**
     * Returns the last position at which a snapshot is valid.
     *
     * @return {@link Long#MAX_VALUE} without a note; 0 if the note is unreadable.
     */
    public long lastValidPosition()
    {
        try
        {
            return Files.exists(file) ? Long.parseLong(Files.readString(file, StandardCharsets.US_ASCII)) :
                Long.MAX_VALUE;
        }
        catch (final IOException | NumberFormatException unreadable)
        {
            return 0;
        }
    }

    /** True if the replica is contradicted again after it has replayed its own log, so that the log is suspect. */
    public boolean isRepeated()
    {
        return Files.exists(file) && Files.exists(replayed);
    }

    /**
     * Deletes the note, after a successful recovery.
     *
     * @param isOwnLog false if the log was replaced by a copy.
     * @throws UncheckedIOException if that fails.
     */
    public void clear(final boolean isOwnLog)
    {
        try
        {
            if (!isOwnLog)
            {
                DurableFiles.delete(replayed);
            }
            else if (Files.exists(file))
            {
                DurableFiles.overwrite(replayed, "");
            }
            DurableFiles.delete(file);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}

package io.muster.operations.host;

import io.muster.node.disk.DurableFiles;
import io.muster.node.platform.FileModes;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Limits a file of lines. A full file continues empty, and its lines become {@code NAME.1}. The earlier {@code NAME.1}
 * becomes {@code NAME.2}, and so on. Each rotation returns a sentence that names what it has deleted, for the audit.
 *
 * @param bytesMax size at which a file is full.
 * @param olderMax number of older files. Beyond it the oldest one is deleted.
 */
record LogRotation(long bytesMax, int olderMax)
{
    /** Returns an older file. @param number 1 for the latest. */
    static Path older(final Path file, final int number)
    {
        return file.resolveSibling(file.getFileName() + "." + number);
    }

    /** True if the file exists and must be rotated. */
    boolean isFull(final Path file)
    {
        return file.toFile().length() >= bytesMax;
    }

    /** Rotates a file that no process has open. */
    String rename(final Path file) throws IOException
    {
        return becomeLatest(file, file);
    }

    /**
     * Rotates a file to which another process appends.
     * <p>
     * A process outlives its agent, so it writes to the file and not to a pipe, and it would follow a rename. So the
     * lines are copied, and the file is truncated. A line that is written between the last read and the truncation is
     * lost. The slow steps come first, so that nothing separates these two calls.
     */
    String copyAndTruncate(final Path file) throws IOException
    {
        try (FileChannel log = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE))
        {
            final InputStream lines = Channels.newInputStream(log);
            final Path copy = file.resolveSibling(file.getFileName() + ".copy");
            // The copy has the permissions of the log, and a write keeps them.
            DurableFiles.writeSecret(copy, "");
            FileModes.set(copy, FileModes.of(file));
            DurableFiles.write(copy, lines::transferTo);
            final String done = becomeLatest(copy, file);
            DurableFiles.append(older(file, 1), (out) ->
            {
                lines.transferTo(out);
                log.truncate(0);
            });
            return done;
        }
    }

    private String becomeLatest(final Path lines, final Path file) throws IOException
    {
        final Path oldest = older(file, olderMax);
        final String deleted = !Files.exists(oldest) ? "" : "; deleted " + oldest.getFileName() + " with " +
            Files.size(oldest) + " bytes, written until " + Files.getLastModifiedTime(oldest);
        DurableFiles.delete(oldest);
        for (int number = olderMax - 1; number > 0; number--)
        {
            if (Files.exists(older(file, number)))
            {
                DurableFiles.rename(older(file, number), older(file, number + 1));
            }
        }
        DurableFiles.rename(lines, older(file, 1));
        return "rotated " + file.getFileName() + deleted;
    }
}

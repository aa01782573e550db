package io.muster.master.cluster.disk;

import org.junit.jupiter.api.Assertions;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

import static org.junit.jupiter.api.Assumptions.abort;

/** A small file system in memory that can be filled. It requires root. */
final class SmallDisk implements AutoCloseable
{
    private static final int BLOCK_BYTES = 64 * 1024;

    private final Path dir;

    /**
     * Mounts the disk, or skips the test if this machine does not allow that.
     *
     * @param dir mount point, which is created if it does not exist.
     */
    SmallDisk(final Path dir, final int mebibytes)
    {
        this.dir = dir;
        try
        {
            Files.createDirectories(dir);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        run("mount", "-t", "tmpfs", "-o", "size=" + mebibytes + "m", "tmpfs", dir.toString()).ifPresent((error) ->
            abort("a full disk needs root with the right to mount a tmpfs: " + error));
    }

    /** Fills the disk completely. */
    void fill()
    {
        final byte[] block = new byte[BLOCK_BYTES];
        try (var file = Files.newOutputStream(filler()))
        {
            while (true)
            {
                file.write(block);
            }
        }
        catch (final IOException full)
        {
            if (!String.valueOf(full.getMessage()).contains("No space left"))
            {
                throw new UncheckedIOException(full);
            }
        }
    }

    /** Frees the space that {@link #fill} took. */
    void clear()
    {
        try
        {
            Files.delete(filler());
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private Path filler()
    {
        return dir.resolve("filler");
    }

    @Override
    public void close()
    {
        run("umount", "-l", dir.toString()).ifPresent(Assertions::fail);
    }

    /** Returns the error message if the command fails. */
    private static Optional<String> run(final String... command)
    {
        try
        {
            final Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
            final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return process.waitFor() == 0 ? Optional.empty() : Optional.of(output.strip());
        }
        catch (final IOException ex)
        {
            return Optional.of(ex.getMessage());
        }
        catch (final InterruptedException ex)
        {
            throw new AssertionError(ex);
        }
    }
}

package io.muster.master.cluster.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** A small file system in memory that can be filled. It requires root. */
final class SmallDisk implements AutoCloseable
{
    private static final int BLOCK_BYTES = 64 * 1024;

    private final Path dir;

    /** @param dir mount point, which is created if it does not exist. */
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
        run("mount", "-t", "tmpfs", "-o", "size=" + mebibytes + "m", "tmpfs", dir.toString());
    }

    /** True if this user may mount. */
    static boolean isPossible()
    {
        return "root".equals(System.getProperty("user.name")) && Files.isExecutable(Path.of("/usr/bin/mount"));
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
        run("umount", "-l", dir.toString());
    }

    private static void run(final String... command)
    {
        try
        {
            final Process process = new ProcessBuilder(command).inheritIO().start();
            if (!process.waitFor(10, TimeUnit.SECONDS) || process.exitValue() != 0)
            {
                throw new AssertionError(String.join(" ", command) + " failed");
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        catch (final InterruptedException ex)
        {
            throw new AssertionError(ex);
        }
    }
}

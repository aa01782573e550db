package io.muster.server.disk;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Adds up the space of files. A file counts once, under however many names it is seen. Missing files count as 0. */
final class FileSizes
{
    private static final int STEP_BYTES = 64 << 10;
    private static final ByteBuffer ZEROS = ByteBuffer.allocate(4 << 10).asReadOnlyBuffer();

    private final Set<Object> seen = new HashSet<>();

    static long of(final List<Path> roots)
    {
        return new FileSizes().addAll(roots);
    }

    /** Returns the space of the files below a directory whose names none of its copies has. */
    static long missingIn(final List<Path> copies, final Path dir)
    {
        long bytes = 0;
        for (final File file : Objects.requireNonNullElse(dir.toFile().listFiles(), new File[0]))
        {
            final List<Path> inCopies = copies.stream().map((copy) -> copy.resolve(file.getName())).toList();
            bytes += file.isDirectory() ? missingIn(inCopies, file.toPath()) :
                inCopies.stream().anyMatch(Files::exists) ? 0 : file.length();
        }
        return bytes;
    }

    /** Returns the space of the files that were not seen before. */
    long addAll(final List<Path> roots)
    {
        return roots.stream().mapToLong(this::add).sum();
    }

    /** Does the same for a file, or for a directory without the volumes that are mounted below it. */
    long add(final Path root)
    {
        final long[] bytes = { 0 };
        try
        {
            final Object volume = Volume.idOf(root);
            Files.walkFileTree(root.toRealPath(), new SimpleFileVisitor<>()
            {
                @Override
                public FileVisitResult preVisitDirectory(final Path dir, final BasicFileAttributes attributes)
                {
                    return isOn(volume, dir) ? FileVisitResult.CONTINUE : FileVisitResult.SKIP_SUBTREE;
                }

                @Override
                public FileVisitResult visitFile(final Path file, final BasicFileAttributes attributes)
                {
                    if (attributes.isRegularFile() && seen.add(Objects.requireNonNullElse(attributes.fileKey(), file)))
                    {
                        bytes[0] += writtenBytes(file, attributes.size());
                    }
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(final Path file, final IOException deletedMeanwhile)
                {
                    return FileVisitResult.CONTINUE;
                }
            });
        }
        catch (final IOException missing)
        {
            // The files that were found count.
        }
        return bytes[0];
    }

    private static boolean isOn(final Object volume, final Path dir)
    {
        try
        {
            return volume.equals(Volume.idOf(dir));
        }
        catch (final IOException deletedMeanwhile)
        {
            return false;
        }
    }

    /**
     * The files of the log and of captures are sparse: a capture of 140 KiB has a length of 20 MiB. Java cannot ask for
     * the blocks of a file. These files are written from their start, so a binary search finds where the zeros begin.
     */
    private static long writtenBytes(final Path file, final long length)
    {
        if (!file.toString().endsWith(".rec") && !file.toString().endsWith(".cq4"))
        {
            return length;
        }
        try (FileChannel channel = FileChannel.open(file))
        {
            final ByteBuffer block = ByteBuffer.allocate(ZEROS.capacity());
            long written = 0;
            long empty = length / STEP_BYTES + 1;
            while (empty - written > 1)
            {
                final long middle = (written + empty) / 2;
                channel.read(block.clear(), middle * STEP_BYTES);
                if (block.flip().equals(ZEROS.slice(0, block.limit())))
                {
                    empty = middle;
                }
                else
                {
                    written = middle;
                }
            }
            return Math.min(length, empty * STEP_BYTES);
        }
        catch (final IOException deletedMeanwhile)
        {
            return 0;
        }
    }
}

package io.muster.node.disk;

import io.muster.node.platform.FileModes;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.util.List;
import java.util.stream.Stream;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

/**
 * Changes of files that are on the disk when the method returns.
 * <p>
 * A file system stores the content of a file and its name in the directory separately, and in any order. So a new file
 * is written beside the old one, synced and renamed, and then the directory is synced. A reader sees the whole old file
 * or the whole new file, also after a power cut. Texts are written in UTF-8.
 */
public final class DurableFiles
{
    /** The end of the name of a file while it is written. A kill leaves that file behind. */
    public static final String PARTIAL = ".partial";

    /** The content of a file. */
    public interface FileContent
    {
        /** Writes the content to a buffered stream. May close the stream. */
        void writeTo(OutputStream out) throws IOException;
    }

    private DurableFiles()
    {
    }

    /** Creates or replaces a file; see {@link #write(Path, FileContent)}. */
    public static void write(final Path file, final String text) throws IOException
    {
        write(file, contentOf(text));
    }

    /** Creates or replaces a file; see {@link #write(Path, FileContent)}. */
    public static void write(final Path file, final byte[] bytes) throws IOException
    {
        write(file, (out) -> out.write(bytes));
    }

    /**
     * Creates or replaces a file. After a failure the old file is unchanged. A replaced file keeps its permissions, and
     * a symbolic link keeps pointing to it.
     * <p>
     * No rename can replace a device, a pipe, or a file in a read-only directory. These are written in place.
     */
    public static void write(final Path file, final FileContent content) throws IOException
    {
        if (!Files.exists(file))
        {
            replace(file, null, content);
        }
        else if (!Files.isRegularFile(file))
        {
            fill(Files.newOutputStream(file), content);
        }
        else if (Files.isWritable(parentOf(file.toRealPath())))
        {
            replace(file, FileModes.of(file), content);
        }
        else
        {
            writeInPlace(file, TRUNCATE_EXISTING, content);
        }
    }

    /** Creates or replaces a file that only its owner can read, from the first byte on. */
    public static void writeSecret(final Path file, final String text) throws IOException
    {
        replace(file, FileModes.PRIVATE_FILE, contentOf(text));
    }

    /** Creates or replaces a file that all users can read, whatever the umask is. */
    public static void writePublic(final Path file, final String text) throws IOException
    {
        replace(file, "rw-r--r--", contentOf(text));
    }

    /** @param mode null for that of the umask. */
    private static void replace(final Path file, final String mode, final FileContent content) throws IOException
    {
        final Path target = Files.exists(file) ? file.toRealPath() : file;
        final Path partial = target.resolveSibling(target.getFileName() + PARTIAL);
        Files.deleteIfExists(partial);
        FileModes.createFile(partial, mode == null ? null : FileModes.PRIVATE_FILE);
        try
        {
            fill(Files.newOutputStream(partial, WRITE), content);
            FileModes.set(partial, mode);
            force(partial);
            rename(partial, target);
        }
        finally
        {
            Files.deleteIfExists(partial);
        }
    }

    /** Adds a text to the end of a file, which may be missing. A failure may leave a part of the text. */
    public static void append(final Path file, final String text) throws IOException
    {
        append(file, contentOf(text));
    }

    /** Adds content to the end of a file; see {@link #append(Path, String)}. */
    public static void append(final Path file, final FileContent content) throws IOException
    {
        writeInPlace(file, APPEND, content);
    }

    /** Writes a file in place, for a marker that must exist even if the disk has no space for its text. */
    public static void overwrite(final Path file, final String text) throws IOException
    {
        writeInPlace(file, TRUNCATE_EXISTING, contentOf(text));
    }

    private static void writeInPlace(final Path file, final OpenOption mode, final FileContent content)
        throws IOException
    {
        final boolean isNew = !Files.exists(file);
        fill(Files.newOutputStream(file, CREATE, WRITE, mode), content);
        force(file);
        if (isNew)
        {
            syncDirectory(parentOf(file));
        }
    }

    private static void fill(final OutputStream file, final FileContent content) throws IOException
    {
        try (OutputStream out = new BufferedOutputStream(file))
        {
            content.writeTo(out);
        }
    }

    private static FileContent contentOf(final String text)
    {
        return (out) -> out.write(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Creates a directory and its missing parents, and returns the directory. */
    public static Path createDirectories(final Path directory, final FileAttribute<?>... attributes) throws IOException
    {
        Path existing = directory.toAbsolutePath();
        while (!Files.exists(existing))
        {
            existing = existing.getParent();
        }
        Files.createDirectories(directory, attributes);
        for (Path created = directory.toAbsolutePath(); !created.equals(existing); created = created.getParent())
        {
            syncDirectory(created.getParent());
        }
        return directory;
    }

    /**
     * Renames a file or a directory in one step, and returns the new path. An existing file is replaced. If the content
     * is new, {@link #sync} it first.
     */
    public static Path rename(final Path from, final Path to) throws IOException
    {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        syncDirectory(parentOf(to));
        if (!parentOf(from).equals(parentOf(to)))
        {
            syncDirectory(parentOf(from));
        }
        return to;
    }

    /**
     * Copies a file, or a directory with its content, to a path that does not exist. It copies what a symbolic link
     * leads to. A failure may leave a part.
     */
    public static void copy(final Path from, final Path to) throws IOException
    {
        for (final Path path : treeOf(from, FileVisitOption.FOLLOW_LINKS))
        {
            Files.copy(path, to.resolve(from.relativize(path)));
        }
        sync(to);
    }

    /** Deletes a file, if it exists. */
    public static void delete(final Path file) throws IOException
    {
        if (Files.deleteIfExists(file))
        {
            syncDirectory(parentOf(file));
        }
    }

    /**
     * Syncs a file or a directory that other code has written, with its name and all its content. This releases the
     * locks that the process has on these files.
     */
    public static void sync(final Path tree) throws IOException
    {
        for (final Path path : treeOf(tree))
        {
            if (Files.isDirectory(path))
            {
                syncDirectory(path);
            }
            else
            {
                force(path);
            }
        }
        syncDirectory(parentOf(tree));
    }

    /** Syncs the names in a directory, and not the content of its files. */
    public static void syncDirectory(final Path directory) throws IOException
    {
        try
        {
            force(directory);
        }
        catch (final AccessDeniedException ignored)
        {
            // Windows cannot open a directory, and no system can without the permission to list it.
        }
    }

    private static void force(final Path path) throws IOException
    {
        // A channel closes itself in an interrupted thread, and a thread that stops must still be able to save.
        final boolean wasInterrupted = Thread.interrupted();
        try (FileChannel channel = FileChannel.open(path, FileModes.exist(path) ? READ : WRITE))
        {
            channel.force(true);
        }
        finally
        {
            if (wasInterrupted)
            {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static List<Path> treeOf(final Path root, final FileVisitOption... options) throws IOException
    {
        try (Stream<Path> paths = Files.walk(root, options))
        {
            return paths.toList();
        }
        catch (final UncheckedIOException ex)
        {
            throw ex.getCause();
        }
    }

    private static Path parentOf(final Path path)
    {
        return path.toAbsolutePath().getParent();
    }
}

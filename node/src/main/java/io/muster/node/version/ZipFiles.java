package io.muster.node.version;

import io.muster.node.disk.DurableFiles;
import io.muster.node.disk.DurableFiles.FileContent;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/** Reads and writes the files of versions as maps from paths to contents. */
public final class ZipFiles
{
    private static final int BLOCK_BYTES = 8_192;
    private static final LocalDateTime FIXED_TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

    private ZipFiles()
    {
    }

    /** Writes a zip whose bytes depend only on its entries, so that an unchanged project is the same version. */
    public static void write(final Path file, final Map<String, byte[]> entries)
    {
        write(file, entries.keySet(), (path) -> (out) -> out.write(entries.get(path)));
    }

    /** Does the same without compression, for a file that is only a step of a build. */
    public static void writeQuickly(final Path file, final Map<String, byte[]> entries)
    {
        write(file, entries.keySet(), (path) -> (out) -> out.write(entries.get(path)), Deflater.NO_COMPRESSION);
    }

    /** Writes a zip without having the entries in memory. A content must not close the stream. */
    public static void write(final Path file, final Set<String> paths, final Function<String, FileContent> contents)
    {
        write(file, paths, contents, Deflater.DEFAULT_COMPRESSION);
    }

    /** Writes a copy of a zip with one more file. */
    public static void writeWith(final Path file, final ZipFile zip, final String added, final byte[] bytes)
    {
        write(file, Stream.concat(zip.stream().map(ZipEntry::getName), Stream.of(added)).collect(Collectors.toSet()),
            (path) -> path.equals(added) ? (out) -> out.write(bytes) : (out) -> copy(zip, zip.getEntry(path), out));
    }

    private static void write(
        final Path file, final Set<String> paths, final Function<String, FileContent> contents, final int level)
    {
        try
        {
            DurableFiles.write(file, (bytes) -> write(bytes, paths, contents, level));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private static void write(
        final OutputStream bytes,
        final Set<String> paths,
        final Function<String, FileContent> contents,
        final int level) throws IOException
    {
        try (ZipOutputStream out = new ZipOutputStream(bytes))
        {
            out.setLevel(level);
            for (final String path : new TreeSet<>(paths))
            {
                out.putNextEntry(entryOf(path));
                contents.apply(path).writeTo(out);
            }
        }
    }

    /** Returns an entry that does not depend on the time. */
    public static ZipEntry entryOf(final String path)
    {
        final ZipEntry entry = new ZipEntry(path);
        entry.setTimeLocal(FIXED_TIME);
        return entry;
    }

    /**
     * Returns the entries of a zip whose paths pass a filter. That of a directory ends with a slash.
     *
     * @throws CodedException VERSION_INCOMPLETE, or VERSION_TOO_LARGE if the entries have more bytes than a limit.
     */
    public static SortedMap<String, byte[]> read(final Path file, final Predicate<String> filter, final int bytesMax)
    {
        try (ZipFile zip = open(file))
        {
            final SortedMap<String, byte[]> entries = new TreeMap<>();
            long room = bytesMax;
            for (final ZipEntry entry : zip.stream().filter((it) -> filter.test(it.getName())).toList())
            {
                room -= entry.getSize();
                if (room < 0)
                {
                    throw ErrorCode.VERSION_TOO_LARGE.exception(
                        "with " + entry.getName() + " the files have more than " + (bytesMax >> 20) + " MiB");
                }
                final ByteArrayOutputStream bytes = new ByteArrayOutputStream((int)entry.getSize());
                copy(zip, entry, bytes);
                entries.put(entry.getName(), bytes.toByteArray());
            }
            return entries;
        }
        catch (final IOException | IllegalArgumentException ex)
        {
            throw incomplete(ex);
        }
    }

    /** Returns a checksum of each file of a zip by its path, without unpacking the files. */
    public static Map<String, Long> checksums(final Path file)
    {
        try (ZipFile zip = open(file))
        {
            return zip.stream().filter((it) -> !it.isDirectory()).collect(Collectors.toMap(
                ZipEntry::getName, (it) -> it.getSize() << Integer.SIZE | it.getCrc(), (first, last) -> last));
        }
        catch (final IOException | IllegalArgumentException ex)
        {
            throw incomplete(ex);
        }
    }

    /** @throws CodedException VERSION_INCOMPLETE. */
    public static ZipFile open(final Path file)
    {
        try
        {
            return new ZipFile(file.toFile());
        }
        catch (final IOException | IllegalArgumentException ex)
        {
            throw incomplete(ex);
        }
    }

    /** Unpacks an entry. The limits count declared sizes, so a longer entry is refused with VERSION_INCOMPLETE. */
    public static void copy(final ZipFile zip, final ZipEntry entry, final OutputStream out) throws IOException
    {
        try (InputStream in = zip.getInputStream(entry))
        {
            final byte[] block = new byte[BLOCK_BYTES];
            long room = entry.getSize();
            for (int count = in.read(block); count >= 0; count = in.read(block))
            {
                room -= count;
                if (room < 0)
                {
                    throw new ZipException(entry.getName() + " is longer than the jar declares");
                }
                out.write(block, 0, count);
            }
        }
        catch (final ZipException | EOFException ex)
        {
            throw incomplete(ex);
        }
    }

    private static CodedException incomplete(final Exception ex)
    {
        return ErrorCode.VERSION_INCOMPLETE.exception("the file is no whole jar: " + ex.getMessage(), ex);
    }
}

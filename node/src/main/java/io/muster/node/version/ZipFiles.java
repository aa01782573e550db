package io.muster.node.version;

import io.muster.node.disk.DurableFiles;
import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/** Reads and writes the files of versions as maps from paths to contents. */
public final class ZipFiles
{
    private static final LocalDateTime FIXED_TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

    private ZipFiles()
    {
    }

    /** Writes a zip whose bytes depend only on its entries, so that an unchanged project is the same version. */
    public static void write(final Path file, final Map<String, byte[]> entries)
    {
        try
        {
            DurableFiles.write(file, (bytes) -> write(bytes, entries));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private static void write(final OutputStream bytes, final Map<String, byte[]> entries) throws IOException
    {
        try (ZipOutputStream out = new ZipOutputStream(bytes))
        {
            for (final Map.Entry<String, byte[]> it : new TreeMap<>(entries).entrySet())
            {
                final ZipEntry entry = new ZipEntry(it.getKey());
                entry.setTimeLocal(FIXED_TIME);
                out.putNextEntry(entry);
                out.write(it.getValue());
            }
        }
    }

    /**
     * Returns the entries of a zip whose paths pass a filter. That of a directory ends with a slash.
     *
     * @throws CodedException VERSION_INCOMPLETE, or VERSION_TOO_LARGE if the entries have more bytes than a limit.
     */
    public static SortedMap<String, byte[]> read(final Path file, final Predicate<String> filter, final int bytesMax)
    {
        try (ZipFile zip = new ZipFile(file.toFile()))
        {
            final SortedMap<String, byte[]> entries = new TreeMap<>();
            int room = bytesMax;
            for (final ZipEntry entry : zip.stream().filter((it) -> filter.test(it.getName())).toList())
            {
                final byte[] bytes = zip.getInputStream(entry).readNBytes(room + 1);
                room -= bytes.length;
                if (room < 0)
                {
                    throw ErrorCode.VERSION_TOO_LARGE.exception(
                        "with " + entry.getName() + " the files have more than " + (bytesMax >> 20) + " MiB");
                }
                entries.put(entry.getName(), bytes);
            }
            return entries;
        }
        catch (final IOException | IllegalArgumentException ex)
        {
            throw ErrorCode.VERSION_INCOMPLETE.exception("the file is no whole jar: " + ex.getMessage(), ex);
        }
    }
}

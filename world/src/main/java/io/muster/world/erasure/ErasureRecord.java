package io.muster.world.erasure;

import io.muster.node.disk.DurableFiles;
import io.muster.node.disk.ErasureFiles;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The entries of one kind. An entry is a line of numbers, of which the first is its epoch time. */
public final class ErasureRecord
{
    /** A file is copied whole after each change. */
    private static final int FILE_BYTES_MAX = 1 << 20;

    private final StringBuilder unwritten = new StringBuilder();
    private final ErasureFiles files;
    private final String prefix;
    private final int numbersMin;
    private final Consumer<String> warnings;
    private Path file;
    private int fileBytes;
    private boolean isFailing;

    /**
     * @param kind       the first word of the names of the files.
     * @param numbersMin of an entry.
     * @throws CodedException FILE_UNWRITABLE.
     */
    public ErasureRecord(final Path dir, final String kind, final int numbersMin, final Consumer<String> warnings)
    {
        this.numbersMin = numbersMin;
        this.warnings = warnings;
        files = new ErasureFiles(dir);
        prefix = kind + "-";
        try
        {
            if (!Files.isWritable(DurableFiles.createDirectories(dir)))
            {
                throw new IOException("permission denied");
            }
        }
        catch (final IOException ex)
        {
            throw failure("write to", ex);
        }
    }

    /** Writes an entry to the disk. If that fails, the entry waits for the next call or {@link #flush}. */
    public synchronized void append(final long... entry)
    {
        appendLater(entry);
        flush();
    }

    /** Keeps an entry for the next write, so that frequent entries share a sync. */
    public synchronized void appendLater(final long... entry)
    {
        unwritten.append(LongStream.of(entry).mapToObj(Long::toString).collect(Collectors.joining(" ", "", "\n")));
    }

    /** Writes the entries that wait. */
    public synchronized void flush()
    {
        if (unwritten.isEmpty())
        {
            return;
        }
        if (file == null || fileBytes > FILE_BYTES_MAX)
        {
            file = files.dir().resolve(prefix + UUID.randomUUID() + ".txt");
            fileBytes = 0;
        }
        try
        {
            DurableFiles.createDirectories(files.dir());
            // A failed write may have left a part of a line, which the mark makes invalid.
            DurableFiles.append(file, (isFailing ? "?\n" : "") + unwritten);
            fileBytes += unwritten.length();
            unwritten.setLength(0);
            isFailing = false;
        }
        catch (final IOException ex)
        {
            if (!isFailing)
            {
                warnings.accept(failure("write to", ex).getMessage());
            }
            isFailing = true;
        }
    }

    /**
     * Passes on the entries of each file, oldest first, unless an operator has withdrawn them. A line that a failure
     * has cut is left out.
     *
     * @throws CodedException FILE_UNWRITABLE or CONFIG_MALFORMED.
     */
    public void read(final Consumer<List<long[]>> ofFile)
    {
        try
        {
            final LongPredicate isUndone = files.undoneTimes();
            for (final Path each : files.list(prefix))
            {
                final String text = Files.readString(each, StandardCharsets.ISO_8859_1);
                final List<long[]> entries = new ArrayList<>();
                text.substring(0, text.lastIndexOf('\n') + 1).lines().map(ErasureRecord::numbersOf)
                    .filter((it) -> it.length >= numbersMin && !isUndone.test(it[0])).forEach(entries::add);
                ofFile.accept(entries);
            }
        }
        catch (final IOException ex)
        {
            throw failure("read", ex);
        }
    }

    /** True if an operator has withdrawn the entries of some period. @throws CodedException FILE_UNWRITABLE. */
    public boolean hasUndonePeriod()
    {
        try
        {
            return !files.list(ErasureFiles.UNDONE).isEmpty();
        }
        catch (final IOException ex)
        {
            throw failure("read", ex);
        }
    }

    private static long[] numbersOf(final String line)
    {
        try
        {
            return Stream.of(line.split(" ")).mapToLong(Long::parseLong).toArray();
        }
        catch (final NumberFormatException cut)
        {
            return new long[0];
        }
    }

    private CodedException failure(final String verb, final IOException cause)
    {
        return ErrorCode.FILE_UNWRITABLE.exception(
            "cannot " + verb + " accounts.erasureDir, " + files.dir().toAbsolutePath() + ": " + cause, cause);
    }
}

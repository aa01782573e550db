package io.muster.node.disk;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/**
 * The directory of the record of erasures: the changes that a restore must not undo. Each file has one writer and a
 * name of its own, and only grows. So copies from any number of machines merge by keeping the longest of each name.
 */
public record ErasureFiles(Path dir)
{
    /** The name of the directory, among the data of a server and beside its backups. */
    public static final String NAME = "erasures";
    public static final String FILE_FORM = "(accounts|messages|mutes|undone)-[\\w-]+\\.txt";
    public static final String UNDONE = "undone-";

    private static final String TO = "-to-";
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    public static ErasureFiles in(final Path parent)
    {
        return new ErasureFiles(parent.resolve(NAME));
    }

    /** Returns the files whose names have a beginning. There may be no directory. */
    public List<Path> list(final String prefix) throws IOException
    {
        try (Stream<Path> entries = Files.isDirectory(dir) ? Files.list(dir) : Stream.empty())
        {
            return entries.filter((file) -> file.getFileName().toString().startsWith(prefix) &&
                file.getFileName().toString().matches(FILE_FORM)).sorted().toList();
        }
    }

    /**
     * Copies the files that another directory lacks, or has only in part.
     *
     * @return true if there was such a file.
     * @throws CodedException FILE_UNWRITABLE.
     */
    public boolean copyTo(final ErasureFiles other)
    {
        boolean hasCopied = false;
        try
        {
            for (final Path file : list(""))
            {
                final Path copy = other.dir.resolve(file.getFileName());
                if (!Files.exists(copy) || Files.size(copy) < Files.size(file))
                {
                    DurableFiles.createDirectories(other.dir);
                    DurableFiles.write(copy, Files.readAllBytes(file));
                    hasCopied = true;
                }
            }
            return hasCopied;
        }
        catch (final IOException ex)
        {
            throw ErrorCode.FILE_UNWRITABLE.exception("cannot copy the record of erasures: " + ex, ex);
        }
    }

    /**
     * Withdraws the entries of a period, in whole seconds. The mark is a file too, since copies of the entries stay.
     *
     * @throws CodedException FILE_UNWRITABLE.
     */
    public Path undo(final Instant from, final Instant to)
    {
        final Path mark = dir.resolve(
            UNDONE + TIME.format(from) + TO + TIME.format(to.plus(1, ChronoUnit.SECONDS)) + ".txt");
        try
        {
            DurableFiles.createDirectories(dir);
            DurableFiles.write(mark, "");
            return mark;
        }
        catch (final IOException ex)
        {
            throw ErrorCode.FILE_UNWRITABLE.exception("cannot write " + mark, ex);
        }
    }

    /**
     * Returns the epoch times whose entries are withdrawn.
     *
     * @throws CodedException CONFIG_MALFORMED.
     */
    public LongPredicate undoneTimes() throws IOException
    {
        LongPredicate isUndone = (timeMs) -> false;
        for (final Path mark : list(UNDONE))
        {
            final String[] times = mark.getFileName().toString().replace(UNDONE, "").replace(".txt", "").split(TO, 2);
            try
            {
                final long fromMs = Instant.from(TIME.parse(times[0])).toEpochMilli();
                final long toMs = Instant.from(TIME.parse(times.length == 2 ? times[1] : "")).toEpochMilli();
                isUndone = isUndone.or((timeMs) -> timeMs >= fromMs && timeMs < toMs);
            }
            catch (final DateTimeParseException ex)
            {
                throw ErrorCode.CONFIG_MALFORMED.exception(
                    mark + " needs a name such as undone-2026-12-24T120000Z-to-2026-12-25T090000Z.txt");
            }
        }
        return isUndone;
    }
}

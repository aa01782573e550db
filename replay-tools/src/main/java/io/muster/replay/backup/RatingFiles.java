package io.muster.replay.backup;

import io.muster.match.rating.RatingFile;
import io.muster.node.disk.BlockGzip;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.ErrorCode;
import io.muster.operations.cluster.MatchNodes;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The files of match nodes with the ratings of visitors, which a backup keeps in its directory {@code ratings}. */
public record RatingFiles(List<Path> files)
{
    /** The name of the directory, in the data of {@code up} and in a backup. */
    static final String NAME = "ratings";
    public static final RatingFiles NONE = new RatingFiles(List.of());

    /** Returns the files of a backup, by their plain names. */
    public static RatingFiles ofBackup(final Path backup)
    {
        return new RatingFiles(BackupManifest.read(backup).ratings().stream().map(backup::resolve).toList());
    }

    /** Returns the files below the data of {@code up}. There may be none. */
    public static RatingFiles in(final Path parent)
    {
        final Path dir = parent.resolve(NAME);
        try (Stream<Path> entries = Files.isDirectory(dir) ? Files.list(dir) : Stream.empty())
        {
            return new RatingFiles(entries.filter((file) -> file.toString().endsWith(".txt")).sorted().toList());
        }
        catch (final IOException ex)
        {
            throw ErrorCode.RATINGS_UNUSABLE.exception("cannot read " + ex.getMessage(), ex);
        }
    }

    long bytes()
    {
        return files.stream().mapToLong((file) -> file.toFile().length()).sum();
    }

    /**
     * Copies the files into a backup, and checks each copy. The match nodes may run: they append whole lines or replace
     * their file by a rename, and a torn last line is no damage.
     *
     * @throws CodedException RATINGS_UNUSABLE.
     */
    void copyInto(final Path backup) throws IOException
    {
        for (final Path file : files)
        {
            final String name = file.getFileName().toString().replaceFirst("\\.txt$", "") + ".txt";
            final Path copy = DurableFiles.createDirectories(backup.resolve(NAME)).resolve(name);
            copy(file, copy);
            check(file, copy);
        }
    }

    /** Copies the file of a running match node into a backup. @return false if no node has given one. */
    static boolean fetchInto(final Path backup, final MatchNodes nodes) throws IOException
    {
        final Path copy = DurableFiles.createDirectories(backup.resolve(NAME)).resolve("ratings.txt");
        if (!nodes.copyRatings(copy))
        {
            Files.delete(copy.getParent());
            return false;
        }
        check("the ratings of a match node", copy);
        return true;
    }

    private static void check(final Object source, final Path copy)
    {
        try
        {
            RatingFile.check(copy);
        }
        catch (final IOException ex)
        {
            throw ErrorCode.RATINGS_UNUSABLE.exception(source + ": " + ex.getMessage(), ex);
        }
    }

    /**
     * Copies the files of a backup below another directory. A file that exists there is newer, and stays.
     *
     * @throws CodedException FILE_UNWRITABLE.
     */
    public void restoreInto(final Path into, final PrintWriter out)
    {
        try
        {
            for (final Path file : files)
            {
                final Path target = DurableFiles.createDirectories(into.resolve(NAME)).resolve(file.getFileName());
                if (Files.exists(target))
                {
                    out.println("Keeps     " + target + ", which is newer than the backup");
                }
                else
                {
                    copy(file, target);
                    out.println("Restored  " + target);
                }
            }
        }
        catch (final IOException ex)
        {
            throw ErrorCode.FILE_UNWRITABLE.exception("cannot write " + ex.getMessage(), ex);
        }
    }

    private static void copy(final Path from, final Path to) throws IOException
    {
        try (InputStream in = BlockGzip.open(from))
        {
            DurableFiles.write(to, in::transferTo);
        }
    }
}

package io.muster.replay.backup;

import io.muster.codecs.Keyword;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.version.VersionFile;
import io.muster.operations.master.MasterPages;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The versions of the games in a backup. */
public final class VersionCopies
{
    private VersionCopies()
    {
    }

    /** Adds versions to a backup. A file that an earlier backup has undamaged is linked, so it takes no space. */
    static void add(final Path partial, final long[] versions, final MasterPages masters, final Consumer<String> out)
        throws IOException
    {
        for (final VersionFile file : filesOf(versions))
        {
            final Path copy = DurableFiles.createDirectories(partial.resolve(VersionFile.FOLDER)).resolve(file.name());
            try
            {
                if (!linkEarlier(partial.getParent(), file, copy))
                {
                    masters.cluster().versions().fetch(file, copy);
                }
            }
            catch (final CodedException missing)
            {
                out.accept("warning: the backup lacks a version: " + missing.getMessage());
            }
        }
    }

    private static boolean linkEarlier(final Path backups, final VersionFile file, final Path link)
    {
        try (Stream<Path> all = Files.list(backups))
        {
            final Optional<Path> earlier = all.map((it) -> it.resolve(VersionFile.FOLDER).resolve(file.name()))
                .filter(file::isIn).findFirst();
            return earlier.isPresent() && Files.exists(Files.createLink(link, earlier.get()));
        }
        catch (final IOException | UnsupportedOperationException withoutLinks)
        {
            return false;
        }
    }

    /** Returns the names of the versions whose jars a backup lacks. */
    public static List<String> missing(final Path backup, final long[] versions)
    {
        return LongStream.of(versions).filter((version) -> !Files.exists(
            backup.resolve(VersionFile.FOLDER).resolve(VersionFile.bundleOf(version).name())))
            .mapToObj(Keyword::text).toList();
    }

    /** Copies versions from a backup into the directory of a master. */
    public static void restore(final Path backup, final long[] versions, final Path masterDir)
    {
        try
        {
            for (final VersionFile file : filesOf(versions))
            {
                final Path source = backup.resolve(VersionFile.FOLDER).resolve(file.name());
                if (Files.exists(source))
                {
                    DurableFiles.copy(source,
                        DurableFiles.createDirectories(masterDir.resolve(VersionFile.FOLDER)).resolve(file.name()));
                }
            }
        }
        catch (final IOException ex)
        {
            throw ErrorCode.FILE_UNWRITABLE.exception("cannot copy the versions to " + masterDir + ": " + ex, ex);
        }
    }

    private static List<VersionFile> filesOf(final long[] versions)
    {
        return LongStream.of(versions).boxed().flatMap(VersionFile::both).toList();
    }
}

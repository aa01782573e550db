package io.muster.replay.backup;

import io.muster.codecs.Keyword;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.version.PageContent;
import io.muster.node.version.PageIndex;
import io.muster.node.version.VersionFile;
import io.muster.node.version.VersionTransfer;
import io.muster.operations.master.MasterPages;
import io.muster.operations.progress.ProgressLine;
import io.muster.operations.progress.ReadProgress;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The versions of the games in a backup. */
public final class VersionCopies
{
    /** The space that the pages leave to a server on the same disk. */
    private static final long RESERVE_BYTES = 256L << 20;
    private static final long PROGRESS_BYTES = 128L << 20;
    private static final int ATTEMPTS_MAX = 3;

    private VersionCopies()
    {
    }

    /** Adds versions to a backup. A file that an earlier backup has undamaged is linked, so it takes no space. */
    static void add(final Path partial, final long[] versions, final MasterPages masters, final Consumer<String> out)
        throws IOException
    {
        final List<Path> backups;
        try (Stream<Path> all = Files.list(partial.getParent()))
        {
            backups = all.sorted(Comparator.reverseOrder()).toList();
        }
        final VersionTransfer transfer = masters.cluster().versions();
        for (final VersionFile file : filesOf(versions))
        {
            final Path copy = DurableFiles.createDirectories(partial.resolve(VersionFile.FOLDER)).resolve(file.name());
            if (!linkEarlier(backups, partial, copy, file::isIn))
            {
                problemOf(() -> transfer.fetch(file, copy), masters)
                    .ifPresent((problem) -> out.accept("warning: the backup lacks a version: " + problem));
            }
        }
        final List<PageContent> contents = contentsOf(partial, versions);
        if (!contents.isEmpty())
        {
            out.accept("adding the " + contents.size() + " files of the pages");
            DurableFiles.createDirectories(contents.get(0).in(partial).getParent());
            fetch(contents.stream().filter((it) -> !linkEarlier(backups, partial, it.in(partial), it::isIn)).toList(),
                partial, masters, out);
        }
    }

    private static void fetch(
        final List<PageContent> contents, final Path partial, final MasterPages masters, final Consumer<String> out)
        throws IOException
    {
        final long needed = contents.stream().mapToLong(PageContent::length).sum();
        final long free = Files.getFileStore(partial).getUsableSpace();
        if (needed > 0 && free < needed + RESERVE_BYTES)
        {
            throw ErrorCode.BACKUP_SPACE_SHORT.exception("the new files of the pages need " +
                (needed + RESERVE_BYTES >> 20) + " MiB, and " + partial.getParent() + " has " + (free >> 20) + " MiB");
        }
        final VersionTransfer transfer = masters.cluster().versions();
        final List<String> problems = new ArrayList<>();
        long done = 0;
        for (final PageContent content : contents)
        {
            if (done / PROGRESS_BYTES < (done + content.length()) / PROGRESS_BYTES)
            {
                out.accept("copying the pages, " + (done >> 20) + " of " + (needed >> 20) + " MiB");
            }
            done += content.length();
            problemOf(() -> transfer.fetch(content, content.in(partial)), masters).ifPresent(problems::add);
        }
        if (!problems.isEmpty())
        {
            out.accept("warning: the backup lacks " + problems.size() + " files of pages: " + problems.get(0));
        }
    }

    /**
     * Fetches a file, and returns the reason if the masters lack it. Such a file must not prevent all backups. But
     * masters that are paused or down may have the file, and a backup without it would push out the whole backups.
     *
     * @throws CodedException NOBODY_LEADS if the masters do not reply.
     */
    private static Optional<String> problemOf(final Runnable fetch, final MasterPages masters)
    {
        String problem = null;
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++)
        {
            try
            {
                fetch.run();
                return Optional.empty();
            }
            catch (final CodedException missing)
            {
                MasterPages.leaderOf(masters.readAll());
                problem = missing.getMessage();
            }
        }
        return Optional.of(problem);
    }

    private static boolean linkEarlier(
        final List<Path> backups, final Path partial, final Path link, final Predicate<Path> isWhole)
    {
        try
        {
            final Optional<Path> earlier =
                backups.stream().map((it) -> it.resolve(partial.relativize(link))).filter(isWhole).findFirst();
            return earlier.isPresent() && Files.exists(Files.createLink(link, earlier.get()));
        }
        catch (final IOException | UnsupportedOperationException withoutLinks)
        {
            return false;
        }
    }

    /** Returns the names of the versions whose jars or pages a backup lacks. */
    public static List<String> missing(final Path backup, final long[] versions)
    {
        return LongStream.of(versions).filter((version) -> !Files.exists(bundleOf(backup, version)) ||
            !contentsOf(backup, version).stream().allMatch((content) -> Files.exists(content.in(backup))))
            .mapToObj(Keyword::text).toList();
    }

    /** Copies versions from a backup into the directory of a master. */
    public static void restore(final Path backup, final long[] versions, final Path masterDir, final ProgressLine line)
    {
        final List<PageContent> contents =
            contentsOf(backup, versions).stream().filter((it) -> Files.exists(it.in(backup))).toList();
        try (ReadProgress progress =
            new ReadProgress(line, "restoring the pages", contents.stream().mapToLong(PageContent::length).sum()))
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
            for (final PageContent content : contents)
            {
                try (InputStream in = progress.count(Files.newInputStream(content.in(backup))))
                {
                    DurableFiles.createDirectories(content.in(masterDir).getParent());
                    DurableFiles.write(content.in(masterDir), in::transferTo);
                }
            }
        }
        catch (final IOException ex)
        {
            throw ErrorCode.FILE_UNWRITABLE.exception("cannot copy the versions to " + masterDir + ": " + ex, ex);
        }
    }

    /** Returns the contents of the large pages of those versions whose bundles a backup has. */
    private static List<PageContent> contentsOf(final Path backup, final long... versions)
    {
        final Map<String, PageContent> contents = new LinkedHashMap<>();
        for (final long version : versions)
        {
            try
            {
                PageIndex.ofAll(bundleOf(backup, version)).contents()
                    .forEach((it) -> contents.putIfAbsent(it.hash(), it));
            }
            catch (final CodedException withoutBundle)
            {
                // A missing bundle has a warning of its own.
            }
        }
        return List.copyOf(contents.values());
    }

    private static Path bundleOf(final Path backup, final long version)
    {
        return backup.resolve(VersionFile.FOLDER).resolve(VersionFile.bundleOf(version).name());
    }

    private static List<VersionFile> filesOf(final long[] versions)
    {
        return LongStream.of(versions).boxed().flatMap(VersionFile::both).toList();
    }
}

package io.muster.server.page;

import io.muster.codecs.Keyword;
import io.muster.node.disk.FileTrees;
import io.muster.node.error.CodedException;
import io.muster.node.version.PageIndex;
import io.muster.node.version.VersionFile;
import io.muster.operations.cluster.Bundle;
import io.muster.session.version.PublicFiles;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The pages of versions, from the files of the server's master. A page inside its bundle is unpacked. Owned by the
 * thread of the page.
 */
public final class VersionPages
{
    /** The time for which a browser may still run a page that has been replaced. */
    private static final long PREVIOUS_NS = TimeUnit.DAYS.toNanos(1);

    private final Path masterDir;
    private final Path unpacked;
    private final Supplier<PublicFiles> versions;
    private final LongSupplier versionOfFolder;
    private final BooleanSupplier wasReady;
    private final Map<Long, Optional<Page>> pages = new HashMap<>();
    private final Map<Long, Long> replacedNs = new HashMap<>();

    /**
     * @param versions        knows the versions that the master lists; null while the session node starts.
     * @param versionOfFolder returns the version whose page is served from the project's folder, or 0.
     * @param wasReady        true once the nodes have been ready, so that the master has listed all versions.
     */
    public VersionPages(
        final Path masterDir,
        final Path unpacked,
        final Supplier<PublicFiles> versions,
        final LongSupplier versionOfFolder,
        final BooleanSupplier wasReady)
    {
        this.masterDir = masterDir;
        this.unpacked = unpacked;
        this.versions = versions;
        this.versionOfFolder = versionOfFolder;
        this.wasReady = wasReady;
    }

    /** True while a server starts, and cannot know yet which page is current. */
    boolean isUnknown()
    {
        return !wasReady.getAsBoolean() && (versions.get() == null || versions.get().current() == Keyword.NONE);
    }

    /** Returns the current version; 0 if there is none, or if the project's folder has its page. */
    long current()
    {
        final long current = versions.get() == null ? Keyword.NONE : versions.get().current();
        final List<Long> replaced = replaced();
        replacedNs.keySet().retainAll(replaced);
        replaced.forEach((version) -> replacedNs.computeIfAbsent(version, (first) -> System.nanoTime()));
        return current == versionOfFolder.getAsLong() ? Keyword.NONE : current;
    }

    private List<Long> replaced()
    {
        return versions.get() == null ? List.of() : versions.get().replaced();
    }

    /** Returns the page of a listed version, if it has one. */
    Optional<Page> of(final long version) throws IOException
    {
        if (!pages.containsKey(version) && versions.get() != null && versions.get().isListed(version))
        {
            pages.keySet().removeIf((known) -> !versions.get().isListed(known));
            final Set<Path> kept = pages.keySet().stream().map(this::folderOf).collect(Collectors.toSet());
            try (Stream<Path> all = Files.list(Files.createDirectories(unpacked)))
            {
                all.filter((folder) -> !kept.contains(folder)).forEach(FileTrees::delete);
            }
            pages.put(version, open(version));
        }
        return pages.getOrDefault(version, Optional.empty());
    }

    /** Returns the earlier pages whose files browsers may still request, the newest first. */
    List<Page> previous() throws IOException
    {
        final long nowNs = System.nanoTime();
        final List<Page> previous = new ArrayList<>();
        for (final long version : replaced())
        {
            if (nowNs - replacedNs.getOrDefault(version, nowNs) < PREVIOUS_NS)
            {
                of(version).ifPresent(previous::add);
            }
        }
        return previous;
    }

    private Optional<Page> open(final long version) throws IOException
    {
        final Path bundle = masterDir.resolve(VersionFile.FOLDER).resolve(VersionFile.bundleOf(version).name());
        try
        {
            final PageIndex index = PageIndex.of(bundle);
            return index.isEmpty() ? unpack(bundle, folderOf(version)) : Optional.of(new IndexedPage(index, masterDir));
        }
        catch (final CodedException notFetchedYet)
        {
            throw new IOException(notFetchedYet);
        }
    }

    private Path folderOf(final long version)
    {
        return unpacked.resolve(Keyword.text(version));
    }

    private static Optional<Page> unpack(final Path bundle, final Path folder) throws IOException
    {
        try (ZipFile zip = new ZipFile(bundle.toFile()))
        {
            for (final ZipEntry entry : zip.stream().filter((it) -> it.getName().startsWith(Bundle.PAGE)).toList())
            {
                final Path file = folder.resolve(entry.getName().substring(Bundle.PAGE.length())).normalize();
                if (!entry.isDirectory() && file.startsWith(folder))
                {
                    Files.createDirectories(file.getParent());
                    Files.copy(zip.getInputStream(entry), file, StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
        return Files.isDirectory(folder) ? Optional.of(new PageFolder(folder)) : Optional.empty();
    }
}

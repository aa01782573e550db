package io.muster.server.page;

import io.muster.codecs.Keyword;
import io.muster.node.version.VersionFile;
import io.muster.operations.cluster.Bundle;
import io.muster.operations.local.FileTrees;
import io.muster.session.version.PublicFiles;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** The pages of versions, which are unpacked from the files of the server's master. Owned by the thread of the page. */
public final class VersionPages
{
    private final Path bundles;
    private final Path unpacked;
    private final Supplier<PublicFiles> versions;
    private final LongSupplier versionOfFolder;
    private final Map<Long, PageFolder> folders = new HashMap<>();

    /**
     * @param versions        knows the versions that the master lists; null while the session node starts.
     * @param versionOfFolder returns the version whose page is served from the project's folder, or 0.
     */
    public VersionPages(
        final Path masterDir,
        final Path unpacked,
        final Supplier<PublicFiles> versions,
        final LongSupplier versionOfFolder)
    {
        bundles = masterDir.resolve(VersionFile.FOLDER);
        this.unpacked = unpacked;
        this.versions = versions;
        this.versionOfFolder = versionOfFolder;
    }

    /** Returns the current version; 0 if there is none, or if the project's folder has its page. */
    long current()
    {
        final long current = versions.get() == null ? Keyword.NONE : versions.get().current();
        return current == versionOfFolder.getAsLong() ? Keyword.NONE : current;
    }

    /** Returns the page of a listed version, if it has one. */
    Optional<PageFolder> of(final long version) throws IOException
    {
        if (!folders.containsKey(version) && versions.get() != null && versions.get().isListed(version))
        {
            folders.keySet().removeIf((known) -> !versions.get().isListed(known));
            final Set<Path> kept = folders.values().stream().map(PageFolder::root).collect(Collectors.toSet());
            try (Stream<Path> all = Files.list(Files.createDirectories(unpacked)))
            {
                all.filter((folder) -> !kept.contains(folder)).forEach(FileTrees::delete);
            }
            folders.put(version, unpack(version));
        }
        return Optional.ofNullable(folders.get(version)).filter((page) -> Files.isDirectory(page.root()));
    }

    /** Returns the earlier pages whose files browsers may still request, the newest first. */
    List<Page> previous() throws IOException
    {
        return List.of();
    }

    private PageFolder unpack(final long version) throws IOException
    {
        final Path folder = unpacked.resolve(Keyword.text(version));
        try (ZipFile zip = new ZipFile(bundles.resolve(VersionFile.bundleOf(version).name()).toFile()))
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
        return new PageFolder(folder);
    }
}

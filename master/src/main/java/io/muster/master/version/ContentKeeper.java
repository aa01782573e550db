package io.muster.master.version;

import io.muster.node.error.CodedException;
import io.muster.node.version.PageContent;
import io.muster.node.version.PageIndex;
import io.muster.node.version.VersionFile;
import io.muster.node.version.VersionTransfer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Does for the contents of large pages what {@link VersionKeeper} does for bundles, and on its thread. */
final class ContentKeeper
{
    /** A poll checks no further file after so many bytes, so that a start does not read a whole page at once. */
    private static final long CHECKED_BYTES_MAX = 64 << 20;
    private static final long SWEEP_MS = 60_000;

    private final Map<VersionFile, KeptPage> pages = new HashMap<>();
    private final Set<String> checked = new HashSet<>();
    private final VersionFolder bundles;
    private final ContentFolder folder;
    private final VersionTransfer peers;
    private long sweptMs;
    private long checkedBytes;

    /** @param due the contents that are not known to be stored undamaged. */
    private record KeptPage(List<PageContent> contents, Deque<PageContent> due)
    {
    }

    ContentKeeper(final VersionFolder bundles, final VersionTransfer peers)
    {
        this.bundles = bundles;
        this.peers = peers;
        folder = bundles.contents();
    }

    /** @param files those of the listed versions that this replica has undamaged. */
    void poll(final Set<VersionFile> files, final long nowMs)
    {
        final boolean hasLostVersions = pages.keySet().retainAll(files);
        final int known = pages.size();
        files.stream().filter(VersionFile::isBundle).forEach((bundle) -> pages.computeIfAbsent(bundle, this::read));
        if (hasLostVersions || pages.size() > known || Math.abs(nowMs - sweptMs) >= SWEEP_MS)
        {
            sweptMs = nowMs;
            sweep();
        }
        checkedBytes = 0;
        pages.values().forEach((page) -> keep(page.due));
    }

    /** Returns null if the bundle cannot be read at present. */
    private KeptPage read(final VersionFile bundle)
    {
        try
        {
            final List<PageContent> contents = PageIndex.ofAll(bundles.pathOf(bundle)).contents();
            return new KeptPage(contents, new ArrayDeque<>(contents));
        }
        catch (final CodedException unreadable)
        {
            return null;
        }
    }

    private void sweep()
    {
        final Set<String> listed = pages.values().stream().flatMap((page) -> page.contents.stream())
            .map(PageContent::hash).collect(Collectors.toSet());
        checked.retainAll(listed);
        if (checked.retainAll(folder.sweep(listed)))
        {
            pages.replaceAll((bundle, page) -> new KeptPage(page.contents, new ArrayDeque<>(page.contents)));
        }
    }

    /** A content may be missing everywhere. It then costs one attempt in each poll, and the others get their turn. */
    private void keep(final Deque<PageContent> due)
    {
        while (!due.isEmpty() && checkedBytes < CHECKED_BYTES_MAX)
        {
            final PageContent content = due.remove();
            try
            {
                if (!checked.contains(content.hash()))
                {
                    checkOrFetch(content);
                    checked.add(content.hash());
                }
            }
            catch (final IOException | CodedException notYet)
            {
                due.add(content);
                return;
            }
        }
    }

    private void checkOrFetch(final PageContent content) throws IOException
    {
        final Path file = folder.pathOf(content.hash());
        if (Files.exists(file))
        {
            checkedBytes += content.length();
            if (PageContent.of(file).hash().equals(content.hash()))
            {
                return;
            }
            // Without peers, the next deployment sends the content again.
            Files.delete(file);
        }
        if (folder.makeRoom(content.length()) < content.length())
        {
            throw new IOException("the disk has no room");
        }
        peers.fetch(content, file);
    }
}

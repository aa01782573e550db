package io.muster.operations.cluster;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.version.PageContent;
import io.muster.node.version.PageIndex;
import io.muster.node.version.PagePart;
import io.muster.operations.progress.ProgressLine;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Sends the contents of a large page that the masters lack. The masters know how far each content has come, so an
 * upload has no state of its own: another one continues where a cut one has ended.
 */
public final class PageUpload
{
    /** With its headers a request stays below 1 MiB, the default limit of nginx. */
    private static final int REQUEST_BYTES = 1_000 << 10;
    /** The files of one request. A master syncs each file before it replies. */
    private static final int REQUEST_PARTS = 64;
    /** The query is repeated after so many requests, since the masters delete what no upload has named lately. */
    private static final int REQUESTS_PER_QUERY = 64;
    /** A part is not taken if a master has returned meanwhile, or if the beginning of its file was damaged. */
    private static final int REFUSALS_MAX = 3;

    private final Map<PageContent, Integer> refusals = new HashMap<>();
    private final Set<PageContent> sent = new HashSet<>();
    private final List<PageContent> contents;
    private final PageSource source;
    private final Function<List<PagePart>, int[]> masters;
    private final ProgressLine progress;
    /** The next offset of each content, or {@link PagePart#WHOLE}. */
    private int[] offsets;
    private long sentBytes;

    private PageUpload(
        final List<PageContent> contents,
        final PageSource source,
        final Function<List<PagePart>, int[]> masters,
        final ProgressLine progress)
    {
        this.contents = contents;
        this.source = source;
        this.masters = masters;
        this.progress = progress;
    }

    /**
     * Sends the page of a bundle, if that page is outside the bundle. No version changes by this.
     *
     * @param masters as {@link Cluster#store}.
     * @param files   the folder or the {@link PortableJar} from which the bundle was built.
     * @return a sentence, if anything was sent.
     * @throws CodedException VERSION_NOT_STORED, or VERSION_INCOMPLETE if a file has changed since the build.
     */
    public static Optional<String> send(
        final Function<List<PagePart>, int[]> masters, final Path bundle, final Path files, final ProgressLine progress)
    {
        return send(masters, bundle, PageIndex.ENTRY, files, progress);
    }

    /** Does the same for the builds of engine servers. @param files the project, or the {@link PortableJar}. */
    public static Optional<String> sendBuilds(
        final Cluster cluster, final Path bundle, final Path files, final ProgressLine progress)
    {
        if (PageIndex.of(bundle, PageIndex.BUILDS_ENTRY).isEmpty())
        {
            return Optional.empty();
        }
        return send(cluster::store, bundle, PageIndex.BUILDS_ENTRY, files, progress);
    }

    private static Optional<String> send(final Function<List<PagePart>, int[]> masters, final Path bundle,
        final String entry, final Path files, final ProgressLine progress)
    {
        final PageIndex index = PageIndex.of(bundle, entry);
        try (PageSource source = new PageSource(index, entry, files))
        {
            return new PageUpload(index.contents(), source, masters, progress).run();
        }
    }

    private Optional<String> run()
    {
        final List<PagePart> query = PagePart.queriesOf(contents);
        offsets = contents.isEmpty() ? new int[0] : masters.apply(query);
        try
        {
            for (int requests = 1; lacking().findAny().isPresent(); requests++)
            {
                progress.update(() -> "sending " + source.noun() + ", " + (sentBytes >> 20) + " of " +
                    -(-sentBytes - lackingBytes() >> 20) + " MiB; files left: " + lacking().count());
                send(lacking().limit(REQUEST_PARTS).toArray());
                if (requests % REQUESTS_PER_QUERY == 0)
                {
                    masters.apply(query);
                }
            }
        }
        finally
        {
            progress.clear();
        }
        final String size = sentBytes < 10 << 20 ? -(-sentBytes >> 10) + " KiB" : (sentBytes >> 20) + " MiB";
        return sent.isEmpty() ? Optional.empty() :
            Optional.of("Sent " + sent.size() + " of the " + contents.size() + " files of " + source.noun() + ", " +
            size + ".");
    }

    private IntStream lacking()
    {
        return IntStream.range(0, offsets.length).filter((i) -> offsets[i] != PagePart.WHOLE);
    }

    private long lackingBytes()
    {
        return lacking().mapToLong((i) -> contents.get(i).length() - offsets[i]).sum();
    }

    private void send(final int[] indexes)
    {
        final List<PagePart> parts = new ArrayList<>();
        for (int room = REQUEST_BYTES; room > 0 && parts.size() < indexes.length;)
        {
            final int index = indexes[parts.size()];
            final PagePart part = source.read(contents.get(index), offsets[index], room);
            parts.add(part);
            room -= part.bytes().length;
        }
        final int[] replies = masters.apply(parts);
        for (int i = 0; i < parts.size(); i++)
        {
            final PagePart part = parts.get(i);
            offsets[indexes[i]] = replies[i];
            sent.add(part.content());
            sentBytes += part.bytes().length;
            if (replies[i] != PagePart.WHOLE && replies[i] <= part.offset())
            {
                onRefused(part.content());
            }
        }
    }

    private void onRefused(final PageContent content)
    {
        source.requireUnchanged(content);
        if (refusals.merge(content, 1, Integer::sum) > REFUSALS_MAX)
        {
            throw ErrorCode.VERSION_NOT_STORED.exception(source.nameOf(content) + " arrives damaged in each attempt");
        }
    }
}

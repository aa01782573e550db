package io.muster.session.version;

import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.ReadVersionFileDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.VersionFileReadEncoder;
import io.muster.codecs.VersionListedDecoder;
import io.muster.codecs.VersionState;
import io.muster.node.version.VersionFile;
import io.muster.session.feature.Feature;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import org.agrona.ExpandableArrayBuffer;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** Serves the shapes and the public balance data of the versions that the master lists. */
public final class PublicFiles implements Feature
{
    /** The versions whose files are in memory. Those of a further version replace the least recently read ones. */
    private static final int CACHED_MAX = 16;

    private static final int PART_BYTES = 30_000;
    private static final String CONFIG = "config/";

    private final VersionFileReadEncoder result = new VersionFileReadEncoder();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final Set<Long> listed = ConcurrentHashMap.newKeySet();
    private final Map<Long, CompletableFuture<Map<String, byte[]>>> cached =
        new LinkedHashMap<>(2 * CACHED_MAX, 1, true);
    private final PlayerPublisher publisher;
    private LongFunction<CompletableFuture<Map<String, byte[]>>> source =
        (version) -> CompletableFuture.completedFuture(Map.of());
    private volatile long current;
    private volatile List<Long> replaced = List.of();

    public PublicFiles(final PlayerPublisher publisher)
    {
        this.publisher = publisher;
    }

    /** Sets the source of the files of a version by their paths, which are null after a failure. */
    public void fetchFrom(final LongFunction<CompletableFuture<Map<String, byte[]>>> newSource)
    {
        source = newSource;
    }

    /** Returns the name of the current version, or 0. Thread-safe. */
    public long current()
    {
        return current;
    }

    /** Returns the remaining versions that have been current on this node, the latest first. Thread-safe. */
    public List<Long> replaced()
    {
        return replaced;
    }

    /** True if the master lists a version. Thread-safe. */
    public boolean isListed(final long version)
    {
        return listed.contains(version);
    }

    /** The master lists all versions again. The page of the current one is served meanwhile. */
    @Override
    public void onRegistered()
    {
        listed.clear();
    }

    public void on(final VersionListedDecoder event)
    {
        final long before = current;
        if (event.state() == VersionState.CURRENT || event.version() == current)
        {
            current = event.state() == VersionState.CURRENT ? event.version() : Keyword.NONE;
        }
        if (event.state() == VersionState.GONE)
        {
            listed.remove(event.version());
            cached.remove(event.version());
        }
        else
        {
            listed.add(event.version());
        }
        replaced = Stream.concat(Stream.of(before), replaced.stream()).distinct()
            .filter((version) -> version != Keyword.NONE && version != current)
            .filter((version) -> version != event.version() || event.state() != VersionState.GONE).toList();
    }

    public void on(final Player player, final ReadVersionFileDecoder query)
    {
        final RefusalCode code = !player.state().isLoggedIn() ? RefusalCode.NOT_LOGGED_IN :
            !listed.contains(query.version()) ? RefusalCode.VERSION_UNKNOWN : send(player, query);
        if (code != RefusalCode.NONE)
        {
            publisher.queryRefused(player, code, query.queryId());
        }
    }

    private RefusalCode send(final Player player, final ReadVersionFileDecoder query)
    {
        final String path = query.path();
        final long version = versionFor(query.version(), path);
        final Map<String, byte[]> files = version == Keyword.NONE ? null : filesOf(version);
        final byte[] file = files == null ? null : files.get(path);
        final int offset = query.partOffset();
        if (file == null || offset < 0 || offset > file.length && !path.startsWith(CONFIG))
        {
            return files == null ? RefusalCode.MASTER_UNAVAILABLE :
                file == null ? RefusalCode.VERSION_UNKNOWN : RefusalCode.QUERY_MALFORMED;
        }
        // The current version may have changed since the last part. The reader sees that, and starts again.
        final int start = Math.min(offset, file.length);
        result.wrapAndApplyHeader(buffer, 0, header).queryId(query.queryId()).fileLength(file.length).version(version)
            .putPart(file, start, Math.min(PART_BYTES, file.length - start));
        return publisher.trySend(player, buffer, result.limit()) ? RefusalCode.NONE : RefusalCode.QUERIES_FULL;
    }

    /**
     * Services run the current version, also for a player in an older instance or in a trial. So a player reads their
     * balance data from that version too, and sees the price that it pays. The files of a version from release 0.4 do
     * not mark such data, so the mark of either version counts.
     *
     * @return 0 while files are being fetched.
     */
    private long versionFor(final long asked, final String path)
    {
        if (current == Keyword.NONE || !path.startsWith(CONFIG))
        {
            return asked;
        }
        final Map<String, byte[]> ofCurrent = filesOf(current);
        final Map<String, byte[]> ofAsked = filesOf(asked);
        if (ofCurrent == null || ofAsked == null)
        {
            return Keyword.NONE;
        }
        final String mark = VersionFile.READ_BY_SERVICES + path;
        final boolean isOfServices = ofCurrent.containsKey(mark) || ofAsked.containsKey(mark);
        return isOfServices && ofCurrent.containsKey(path) ? current : asked;
    }

    /** Returns null while the files are being fetched. After a failure the next query fetches them again. */
    private Map<String, byte[]> filesOf(final long version)
    {
        if (cached.size() == CACHED_MAX && !cached.containsKey(version))
        {
            cached.remove(cached.keySet().iterator().next());
        }
        final CompletableFuture<Map<String, byte[]>> files = cached.computeIfAbsent(version, source::apply);
        if (files.isDone() && files.join() == null)
        {
            cached.remove(version);
        }
        return files.getNow(null);
    }
}

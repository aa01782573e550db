package io.muster.master.version;

import io.muster.node.disk.DurableFiles;
import io.muster.node.error.CodedException;
import io.muster.node.status.HttpPageServer.PageReply;
import io.muster.node.status.HttpPageServer.PageRequest;
import io.muster.node.version.PageContent;
import io.muster.node.version.PagePart;
import io.muster.node.version.PageTransfer;
import org.agrona.concurrent.EpochClock;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The contents of large pages on one replica. A content grows in a file of its own, so that a cut upload continues at
 * the end of that file. The file gets the name of its hash only when it has that hash.
 */
final class ContentFolder
{
    /** The time for which a cut upload can be continued. An upload that runs repeats its query more often. */
    static final long UPLOAD_MS_MAX = TimeUnit.HOURS.toMillis(1);

    private static final String UPLOAD = ".upload";
    private static final int BLOCK_BYTES = 4_096;

    /** By the name of a file. The times are not those of the files, since a page may have thousands. */
    private final Map<String, Long> keptUntilMs = new HashMap<>();
    /** The hashes of the unfinished files so far. Reading a large file at its end would outlast the request. */
    private final Map<String, MessageDigest> digests = new HashMap<>();
    private final Path folder;
    private final VersionRoom room;
    private final EpochClock clock;

    ContentFolder(final Path folder, final VersionRoom room, final EpochClock clock)
    {
        this.folder = folder;
        this.room = room;
        this.clock = clock;
    }

    Path pathOf(final String name)
    {
        return folder.resolve(name);
    }

    /** The first request of an upload is a query for the whole page, so a lack of room shows before any byte. */
    synchronized PageReply put(final PageRequest request)
    {
        try
        {
            final List<PagePart> parts = PagePart.decode(request.body());
            final long needed = parts.stream().map(PagePart::content).mapToLong(this::neededBytes).sum();
            final long roomBytes = makeRoom(needed);
            if (needed > roomBytes)
            {
                return PageReply.of(HttpURLConnection.HTTP_UNAVAILABLE,
                    PageTransfer.NO_ROOM + ": " + VersionRoom.lackOf("the page", needed, roomBytes) + "\n");
            }
            final ByteBuffer reply = ByteBuffer.allocate(parts.size() * Integer.BYTES);
            for (final PagePart part : parts)
            {
                reply.putInt(store(part));
            }
            return new PageReply(HttpURLConnection.HTTP_OK, "application/octet-stream", reply.array());
        }
        catch (final CodedException ex)
        {
            return PageReply.of(HttpURLConnection.HTTP_BAD_REQUEST, ex.getMessage() + "\n");
        }
        catch (final IOException ex)
        {
            return PageReply.of(HttpURLConnection.HTTP_UNAVAILABLE, "cannot write to " + folder + ": " + ex + "\n");
        }
    }

    private long neededBytes(final PageContent content)
    {
        return pathOf(content.hash()).toFile().exists() ? 0 :
            BLOCK_BYTES + content.length() - pathOf(content.hash() + UPLOAD).toFile().length();
    }

    /** Makes room for further contents, and returns the space that they may take. */
    long makeRoom(final long neededBytes) throws IOException
    {
        DurableFiles.createDirectories(folder);
        return room.forPage(neededBytes);
    }

    private int store(final PagePart part) throws IOException
    {
        final String hash = part.content().hash();
        final Path upload = pathOf(hash + UPLOAD);
        keptUntilMs.put(hash, clock.time() + UPLOAD_MS_MAX);
        if (pathOf(hash).toFile().exists())
        {
            return PagePart.WHOLE;
        }
        keptUntilMs.remove(hash + UPLOAD);
        final int stored = (int)upload.toFile().length();
        final int end = part.offset() > stored ? stored : Math.max(stored, part.offset() + part.bytes().length);
        if (end == stored && end < part.content().length())
        {
            return stored;
        }
        final MessageDigest digest = takeDigest(upload, stored);
        if (end > stored || end == 0)
        {
            DurableFiles.append(upload, (out) -> out.write(part.bytes(), stored - part.offset(), end - stored));
            digest.update(part.bytes(), stored - part.offset(), end - stored);
        }
        if (end < part.content().length())
        {
            digests.put(hash + UPLOAD, digest);
            return end;
        }
        if (!HexFormat.of().formatHex(digest.digest()).equals(hash))
        {
            Files.delete(upload);
            return 0;
        }
        DurableFiles.rename(upload, pathOf(hash));
        return PagePart.WHOLE;
    }

    /** A failed write leaves no digest behind, so the next part reads what the file really has, as after a restart. */
    private MessageDigest takeDigest(final Path upload, final int stored) throws IOException
    {
        final MessageDigest known = digests.remove(upload.getFileName().toString());
        if (known != null && stored > 0)
        {
            return known;
        }
        final MessageDigest digest = PageContent.newDigest();
        if (stored > 0)
        {
            PageContent.read(upload, digest);
        }
        return digest;
    }

    /**
     * Deletes the files that neither a version nor an upload has needed for some time.
     *
     * @param listed the hashes that the versions in the log need.
     * @return the names of the remaining files.
     */
    synchronized Set<String> sweep(final Set<String> listed)
    {
        final long nowMs = clock.time();
        final Set<String> names = new HashSet<>();
        for (final String name : Objects.requireNonNullElse(folder.toFile().list(), new String[0]))
        {
            if (listed.contains(name))
            {
                keptUntilMs.put(name, nowMs + VersionKeeper.UNUSED_MS_MAX);
            }
            if (keptUntilMs.computeIfAbsent(name, (found) -> nowMs + UPLOAD_MS_MAX) > nowMs ||
                !pathOf(name).toFile().delete())
            {
                names.add(name);
            }
        }
        keptUntilMs.keySet().retainAll(names);
        digests.keySet().retainAll(names);
        return names;
    }
}

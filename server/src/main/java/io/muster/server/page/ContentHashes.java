package io.muster.server.page;

import io.muster.node.version.PageContent;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** The hashes of files that may change. A file is read again only after a change. Owned by the thread of the page. */
final class ContentHashes
{
    /** The thread of the page hashes a file up to this size itself. */
    static final int SMALL_BYTES_MAX = 256 << 10;

    /** Beyond this number, the hash with the oldest use is forgotten. */
    private static final int FILES_MAX = 20_000;
    /** File systems have a coarse clock, so a second change within this time may leave the same attributes. */
    private static final long SETTLING_MS = 100;

    private final Map<Path, KnownHash> known = new LinkedHashMap<>(16, 0.75f, true);
    private final Executor worker;

    private record KnownHash(List<Object> attributes, CompletableFuture<String> hash)
    {
    }

    /** @param worker reads the files that are not small. */
    ContentHashes(final Executor worker)
    {
        this.worker = worker;
    }

    /** Returns the SHA-256 of a file in hexadecimal. The future may complete on another thread. */
    CompletableFuture<String> of(final PageFile page) throws IOException
    {
        if (page.hash() != null)
        {
            return CompletableFuture.completedFuture(page.hash());
        }
        final Path file = page.file();
        // Tools preserve the time of modification, and some builds give all files the same. No tool can set ctime.
        final boolean isUnix = file.getFileSystem().supportedFileAttributeViews().contains("unix");
        final String time = isUnix ? "ctime" : "lastModifiedTime";
        final Map<String, Object> read = Files.readAttributes(file, (isUnix ? "unix:" : "") + "size,fileKey," + time);
        final List<Object> attributes = List.of(read.get("size"), String.valueOf(read.get("fileKey")), read.get(time));
        final KnownHash earlier = known.get(file);
        if (earlier != null && earlier.attributes().equals(attributes) && !earlier.hash().isCompletedExceptionally())
        {
            return earlier.hash();
        }

        final boolean isSettled =
            Math.abs(System.currentTimeMillis() - ((FileTime)read.get(time)).toMillis()) > SETTLING_MS;
        final CompletableFuture<String> hash = CompletableFuture.supplyAsync(
            () -> copy(file, OutputStream.nullOutputStream()),
            (Long)read.get("size") > SMALL_BYTES_MAX ? worker : Runnable::run);
        if (isSettled && known.put(file, new KnownHash(attributes, hash)) == null && known.size() > FILES_MAX)
        {
            known.remove(known.keySet().iterator().next());
        }
        return hash;
    }

    /** Writes a file to a stream, and returns the hash of the bytes. Any thread may call this. */
    static String copy(final Path file, final OutputStream out)
    {
        try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS))
        {
            final MessageDigest digest = PageContent.newDigest();
            new DigestInputStream(in, digest).transferTo(out);
            return HexFormat.of().formatHex(digest.digest());
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}

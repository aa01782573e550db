package io.muster.server.page;

import io.muster.node.error.ErrorCode;
import io.muster.node.version.PageContent;
import org.brotli.dec.BrotliInputStream;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;

/**
 * Finds out if a file such as {@code game.js.br} has the contents of the {@code game.js} beside it. The times of files
 * cannot tell: a version has none, and a checkout or a copy gives an old file a new time. So each pair of contents is
 * decompressed and compared once. Owned by the thread of the page.
 */
final class SiblingChecks
{
    static final String GZIP = "gzip";
    static final String BROTLI = "br";

    /** The check of a file up to this size never waits behind that of a larger file. */
    private static final int QUICK_BYTES_MAX = 16 << 20;
    /** After this time a reply does without the sibling, and the check continues for later replies. */
    private static final long WAIT_S_MAX = 15;
    /** Beyond this number, the result with the oldest use is forgotten. */
    private static final int RESULTS_MAX = 20_000;
    private static final int BLOCK_BYTES = 64 << 10;

    private final Map<List<String>, CompletableFuture<Boolean>> results = new LinkedHashMap<>(16, 0.75f, true);
    private final Executor quickWorker;
    private final Executor slowWorker;
    private final Consumer<String> warnings;

    /** A file that the page's build has compressed. @param name its path in the page. */
    record Sibling(String name, String encoding, PageFile file)
    {
    }

    /** @param warnings receives an error code and a sentence for the operator, on any thread. */
    SiblingChecks(final Executor quickWorker, final Executor slowWorker, final Consumer<String> warnings)
    {
        this.quickWorker = quickWorker;
        this.slowWorker = slowWorker;
        this.warnings = warnings;
    }

    /** True if a sibling may be sent for its original. Both have a hash. The future may complete on another thread. */
    CompletableFuture<Boolean> matches(final Sibling sibling, final PageFile original)
    {
        final List<String> key = List.of(sibling.encoding(), sibling.file().hash(), original.hash());
        CompletableFuture<Boolean> result = results.get(key);
        if (result == null || result.isCompletedExceptionally())
        {
            final long length = original.file().toFile().length();
            result = CompletableFuture.supplyAsync(
                () -> check(sibling, original, length), length <= QUICK_BYTES_MAX ? quickWorker : slowWorker);
            if (results.put(key, result) == null && results.size() > RESULTS_MAX)
            {
                results.remove(results.keySet().iterator().next());
            }
        }
        return result.exceptionally((changed) -> false).completeOnTimeout(false, WAIT_S_MAX, TimeUnit.SECONDS);
    }

    private boolean check(final Sibling sibling, final PageFile original, final long length)
    {
        final boolean isEqual = original.hash().equals(hashOfContents(sibling, length));
        // In a folder that is served in place, the result must not be remembered for other bytes than were read.
        if (!ContentHashes.copy(sibling.file().file(), OutputStream.nullOutputStream()).equals(sibling.file().hash()) ||
            original.file().toFile().length() != length)
        {
            throw new IllegalStateException(sibling.name() + " or its original has changed");
        }
        if (!isEqual)
        {
            warnings.accept(ErrorCode.VALUE_IGNORED.code() + " " + sibling.name() + " is not sent for " +
                sibling.name().replaceFirst("\\.\\w+$", "") + ", since it has other contents; build it again");
        }
        return isEqual;
    }

    /** Returns null for a damaged sibling, and for one with more contents than a length. */
    private static String hashOfContents(final Sibling sibling, final long lengthMax)
    {
        try (InputStream file = Files.newInputStream(sibling.file().file(), LinkOption.NOFOLLOW_LINKS);
            InputStream in =
                sibling.encoding().equals(GZIP) ? new GZIPInputStream(file, BLOCK_BYTES) : new BrotliInputStream(file))
        {
            final MessageDigest digest = PageContent.newDigest();
            final byte[] block = new byte[BLOCK_BYTES];
            long length = 0;
            for (int count = in.read(block); count > 0 && length <= lengthMax; count = in.read(block))
            {
                digest.update(block, 0, count);
                length += count;
            }
            return length > lengthMax ? null : HexFormat.of().formatHex(digest.digest());
        }
        catch (final IOException | RuntimeException damaged)
        {
            return null;
        }
    }
}

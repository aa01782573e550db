package io.muster.server.page;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.text.TextFile;
import io.muster.server.page.SiblingChecks.Sibling;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

import static io.muster.server.page.SiblingChecks.BROTLI;
import static io.muster.server.page.SiblingChecks.GZIP;

/**
 * Chooses the headers, the encoding and the tag of each reply with a file. The tag is from the hash of the bytes that
 * are sent, so each encoding has its own. The tag also changes with the file's rules of {@code _headers}, since a reply
 * with 304 cannot remove a header from a cache. A range is always of the file that the request names, and never of a
 * copy. Owned by the thread of the page.
 */
final class FileReplies
{
    private static final int TAG_DIGITS = 32;
    private static final int RULE_FILES_MAX = 32;

    private final Map<String, HeaderRules> rulesByHash = new HashMap<>();
    private final Executor reader;
    private final ContentHashes hashes;
    private final SiblingChecks checks;
    private final GzipCopies copies;
    private final Consumer<String> warnings;

    /** @param warnings receives an error code and a sentence for the operator. */
    FileReplies(
        final Executor reader,
        final ContentHashes hashes,
        final SiblingChecks checks,
        final GzipCopies copies,
        final Consumer<String> warnings)
    {
        this.reader = reader;
        this.hashes = hashes;
        this.checks = checks;
        this.copies = copies;
        this.warnings = warnings;
    }

    /**
     * Begins a reply.
     *
     * @param name the path of the file in its page.
     * @return fails if the file cannot be read, or has passwords. Then nothing was sent.
     */
    CompletableFuture<Void> send(
        final PageRequest request,
        final HttpResponseStatus status,
        final Page page,
        final String name,
        final PageFile file) throws IOException
    {
        final HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, status);
        final HttpHeaders headers = head.headers();
        // The browser asks each time, so that it never runs an old page against a new game.
        headers.set(HttpHeaderNames.CACHE_CONTROL, "no-cache").set(HttpHeaderNames.CONTENT_TYPE, FileTypes.typeOf(name))
            .set(HttpHeaderNames.ACCEPT_RANGES, "bytes").set("X-Content-Type-Options", "nosniff");
        EncodedFiles.formOf(request, page, name).ifPresent((form) -> headers
            .set(HttpHeaderNames.CONTENT_TYPE, form.type()).set(HttpHeaderNames.CONTENT_ENCODING, form.encoding()));
        final int ofRules = applyRules(request, page, name, headers);
        if (headers.contains(HeaderRules.PASSWORDS))
        {
            return CompletableFuture.failedFuture(new AccessDeniedException(name));
        }
        if (!PageRequest.directoryOf(request.path()).equals(PageRequest.directoryOf(name)))
        {
            DeepLinks.allowReferrer(headers);
        }

        final boolean isEncoded = headers.contains(HttpHeaderNames.CONTENT_ENCODING);
        final List<Sibling> siblings = isEncoded ? List.of() : siblingsOf(page, name);
        final boolean isCompressible = !isEncoded && FileTypes.isCompressible(name);
        if (isCompressible || !siblings.isEmpty())
        {
            final String given = headers.get(HttpHeaderNames.VARY);
            headers.set(HttpHeaderNames.VARY, (given == null ? "" : given + ", ") + "Accept-Encoding");
        }

        final boolean isWhole = request.header(HttpHeaderNames.RANGE).isEmpty();
        final List<Sibling> accepted = siblings.stream().filter((it) -> isWhole && request.qualityOf(it.encoding()) > 0)
            .sorted(Comparator.comparingDouble((it) -> -request.qualityOf(it.encoding()))).toList();
        final boolean mayCompress = isCompressible && isWhole && request.qualityOf(GZIP) > 0;
        return hashed(file).thenCompose((original) -> firstMatching(accepted, original).thenCompose((best) ->
        {
            best.ifPresent((sibling) -> setEncoding(head, sibling.encoding()));
            final PageFile sent = best.map(Sibling::file).orElse(original);
            final String tag =
                sent.hash().substring(0, TAG_DIGITS) + (ofRules == 0 ? "" : "-" + Integer.toHexString(ofRules));
            return best.isEmpty() && mayCompress ? sendCompressed(request, head, sent, tag) :
                begin(request, head, sent.file(), "\"" + tag + "\"");
        }));
    }

    /** Returns a file with its hash. The future completes on the thread of the page. */
    private CompletableFuture<PageFile> hashed(final PageFile file)
    {
        try
        {
            return hashes.of(file).thenApplyAsync((hash) -> new PageFile(file.file(), hash), reader);
        }
        catch (final IOException ex)
        {
            return CompletableFuture.failedFuture(ex);
        }
    }

    /** Returns the first sibling that has the contents of its original, with its hash. */
    private CompletableFuture<Optional<Sibling>> firstMatching(final List<Sibling> siblings, final PageFile original)
    {
        if (siblings.isEmpty())
        {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        final Sibling first = siblings.get(0);
        return hashed(first.file()).thenApply((file) -> new Sibling(first.name(), first.encoding(), file))
            .thenCompose((it) -> checks.matches(it, original).thenApply((isEqual) -> isEqual ? it : null))
            .exceptionally((unreadable) -> null)
            .thenComposeAsync((match) -> match != null ? CompletableFuture.completedFuture(Optional.of(match)) :
            firstMatching(siblings.subList(1, siblings.size()), original), reader);
    }

    private int applyRules(final PageRequest request, final Page page, final String name, final HttpHeaders headers)
        throws IOException
    {
        final Optional<PageFile> file = page.find(HeaderRules.FILE);
        if (file.isEmpty())
        {
            return 0;
        }
        final String hash = Files.size(file.get().file()) > ContentHashes.SMALL_BYTES_MAX ? "too large" :
            hashes.of(file.get()).exceptionally((failure) -> "unreadable").join();
        if (rulesByHash.size() == RULE_FILES_MAX)
        {
            rulesByHash.clear();
        }
        final List<String> paths = new ArrayList<>(List.of("/" + request.path(), "/" + name));
        final String directory = PageRequest.directoryOf("/" + name);
        if (("/" + name).equals(directory + PageRequest.INDEX))
        {
            paths.addAll(List.of(directory, directory.replaceFirst("(?<=.)/$", "")));
        }
        return rulesByHash.computeIfAbsent(hash, (any) -> read(file.get().file()))
            .apply(headers, request.header(HttpHeaderNames.HOST), paths);
    }

    private HeaderRules read(final Path file)
    {
        final Consumer<String> warn = (sentence) -> warnings.accept(ErrorCode.VALUE_IGNORED.code() + " " + sentence);
        try
        {
            return new HeaderRules(
                storedTextOf(TextFile.bytes(file, ContentHashes.SMALL_BYTES_MAX, ErrorCode.VALUE_IGNORED)), warn);
        }
        catch (final CodedException ex)
        {
            warn.accept(HeaderRules.FILE + " has no effect: " + ex.getMessage());
            return new HeaderRules("", warn);
        }
    }

    /**
     * A deployment refuses rules that are not UTF-8. But a version that release 0.5 has stored may have them in UTF-16
     * or Windows-1252, and its page must keep its headers.
     */
    private static String storedTextOf(final byte[] bytes)
    {
        try
        {
            return TextFile.decode(HeaderRules.FILE, bytes, ErrorCode.VALUE_IGNORED);
        }
        catch (final CodedException notUtf8)
        {
            final boolean hasMark = Byte.toUnsignedInt(bytes[0]) >= 0xFE;
            return new String(bytes, Charset.forName(hasMark ? "UTF-16" : "windows-1252")).replace("\0", "");
        }
    }

    /** Returns the compressed files beside a file, the smaller encoding first. */
    private static List<Sibling> siblingsOf(final Page page, final String name) throws IOException
    {
        final List<Sibling> siblings = new ArrayList<>();
        for (final String encoding : List.of(BROTLI, GZIP))
        {
            final String path = name + (encoding.equals(GZIP) ? ".gz" : ".br");
            page.find(path).ifPresent((found) -> siblings.add(new Sibling(path, encoding, found)));
        }
        return siblings;
    }

    /** A browser that has either form needs no copy, also if it got the file before the copy existed. */
    private CompletableFuture<Void> sendCompressed(
        final PageRequest request, final HttpResponse head, final PageFile hashed, final String tag)
    {
        final Path file = hashed.file();
        final String plainTag = "\"" + tag + "\"";
        final String gzipTag = "\"" + tag + "-" + GZIP + "\"";
        if (request.hasTag(plainTag))
        {
            return begin(request, head, file, plainTag);
        }
        if (request.hasTag(gzipTag))
        {
            return begin(request, setEncoding(head, GZIP), file, gzipTag);
        }
        return copies.of(file, hashed.hash(), System.nanoTime()).thenCompose((copy) -> copy.isEmpty() ?
            begin(request, head, file, plainTag) : begin(request, setEncoding(head, GZIP), copy.get(), gzipTag));
    }

    private static HttpResponse setEncoding(final HttpResponse head, final String encoding)
    {
        head.headers().set(HttpHeaderNames.CONTENT_ENCODING, encoding).set(HttpHeaderNames.ACCEPT_RANGES, "none");
        return head;
    }

    private CompletableFuture<Void> begin(
        final PageRequest request, final HttpResponse head, final Path file, final String tag)
    {
        try
        {
            new FileReply(request.out(), reader).send(request, head, file, tag);
            return CompletableFuture.completedFuture(null);
        }
        catch (final IOException ex)
        {
            return CompletableFuture.failedFuture(ex);
        }
    }
}

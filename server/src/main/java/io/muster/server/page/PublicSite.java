package io.muster.server.page;

import io.muster.codecs.Keyword;
import io.muster.node.settings.Settings;
import io.muster.node.text.StrayFiles;
import io.muster.session.gateway.WebSite;
import io.muster.world.web.ReadApiServer;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The HTTP side of a server's public port: the read API below {@code /v1/}, and otherwise the files of the page. */
public final class PublicSite implements WebSite, AutoCloseable
{
    private static final String NOT_FOUND = "404.html";
    private static final String WELL_KNOWN = ".well-known/";
    private static final Pattern OF_VERSION = Pattern.compile("(?s)/versions/([0-9a-z]{12})(/.*|)");
    /** A proxy may name the whole address in a request, as HAProxy does for those that it got by HTTP/2. */
    private static final Pattern ORIGIN = Pattern.compile("(?i)^https?://[^/?]*/?");
    private static final Page NO_PAGE = (path) -> Optional.empty();

    private final ExecutorService reader = threadOf("page");
    private final ExecutorService hasher = threadOf("page-hash");
    private final ExecutorService quickCompressor = threadOf("page-gzip");
    private final ExecutorService slowCompressor = threadOf("page-gzip-large");
    private final FileReplies files;
    private final long idleNs;
    private final Optional<PageFolder> folder;
    private final boolean isFolderGiven;
    private final VersionPages versions;
    private final Supplier<ReadApiServer> readApi;

    /**
     * @param copies  a folder for the compressed copies of files, which has nothing else.
     * @param readApi returns null while the world node starts, and if the API is off.
     * @param idleNs  the time for which a connection stays open after a reply.
     */
    public PublicSite(
        final Settings settings,
        final Optional<Path> ofProject,
        final VersionPages versions,
        final Path copies,
        final Supplier<ReadApiServer> readApi,
        final long idleNs)
    {
        final String given = settings.file("server.pageDir", "", "files for browsers; empty: the project's page");
        settings.require(given.isEmpty() || Files.isDirectory(Path.of(given)),
            "server.pageDir: there is no directory " + given);
        folder = (given.isEmpty() ? ofProject : Optional.of(Path.of(given))).map(PageFolder::new);
        isFolderGiven = !given.isEmpty();
        this.versions = versions;
        this.readApi = readApi;
        this.idleNs = idleNs;
        files = new FileReplies(reader, new ContentHashes(hasher),
            new SiblingChecks(quickCompressor, slowCompressor, Settings::printWarning),
            new GzipCopies(copies, reader, quickCompressor, slowCompressor), Settings::printWarning);
    }

    /** The thread begins with the first task. */
    private static ExecutorService threadOf(final String name)
    {
        return Executors.newSingleThreadExecutor((task) -> new Thread(task, name));
    }

    @Override
    public long idleNs()
    {
        return idleNs;
    }

    @Override
    public void reply(
        final HttpRequest request, final InetAddress caller, final Function<HttpObject, ChannelFuture> out)
    {
        final ReadApiServer api = readApi.get();
        request.setUri(ORIGIN.matcher(request.uri()).replaceFirst("/"));
        if (!request.uri().startsWith("/v1/"))
        {
            reader.execute(() -> replyWithFile(request, out));
        }
        else if (api == null)
        {
            out.apply(textOf(HttpResponseStatus.SERVICE_UNAVAILABLE, "The read API is off, or has not started."));
        }
        else
        {
            api.replyTo(request, caller).thenAccept(out::apply);
        }
    }

    private void replyWithFile(final HttpRequest request, final Function<HttpObject, ChannelFuture> out)
    {
        if (!List.of(HttpMethod.GET, HttpMethod.HEAD).contains(request.method()))
        {
            final FullHttpResponse refusal = textOf(HttpResponseStatus.METHOD_NOT_ALLOWED, "Only GET and HEAD.");
            refusal.headers().set(HttpHeaderNames.ALLOW, "GET, HEAD");
            out.apply(refusal);
            return;
        }
        try
        {
            replyFromPage(request, PageRequest.decode(request.uri()), out);
        }
        catch (final IllegalArgumentException ex)
        {
            out.apply(textOf(HttpResponseStatus.BAD_REQUEST, "The path is malformed."));
        }
        catch (final IOException | UncheckedIOException ex)
        {
            out.apply(retryOf("The file is not ready."));
        }
    }

    /** A browser ignores {@code Retry-After}, but reloads a document for {@code Refresh}. */
    private static FullHttpResponse retryOf(final String sentence)
    {
        final FullHttpResponse refusal = textOf(HttpResponseStatus.SERVICE_UNAVAILABLE, sentence);
        refusal.headers().set(HttpHeaderNames.RETRY_AFTER, 1).set("Refresh", 2);
        return refusal;
    }

    /** The page of the current version takes precedence over a folder that is served in place. */
    private void replyFromPage(final HttpRequest http, final String path, final Function<HttpObject, ChannelFuture> out)
        throws IOException
    {
        final Matcher named = OF_VERSION.matcher(path);
        final boolean isCurrent = !named.matches() && !isFolderGiven;
        if ((isCurrent || named.matches()) && !path.startsWith("/" + WELL_KNOWN) && versions.isUnknown())
        {
            // The project's folder may have a page that is not released, or that was rolled back.
            out.apply(retryOf("The server is starting."));
            return;
        }
        final Optional<? extends Page> ofVersion = named.matches() ? versions.of(Keyword.of(named.group(1))) :
            isCurrent ? versions.of(versions.current()) : Optional.empty();
        final Page page = ofVersion.isPresent() ? ofVersion.get() :
            named.matches() || folder.isEmpty() ? NO_PAGE : folder.get();
        final String inPage = named.matches() ? named.group(2) : path;
        final PageRequest request = new PageRequest(http, spellingIn(page, inPage.replaceFirst("^/", "")), out);
        if (!path.startsWith("/") || StrayFiles.isStray(path) || request.path().equals(HeaderRules.FILE))
        {
            replyNotFound(request);
            return;
        }
        final boolean isDirectory = path.endsWith("/");
        if ((isDirectory || !inPage.isEmpty()) && send(request, HttpResponseStatus.OK, page, request.fileName()))
        {
            return;
        }
        if (!isDirectory && page.find((inPage + "/" + PageRequest.INDEX).substring(1)).isPresent())
        {
            // The links of an index need the slash.
            redirect(request, "./" + PageRequest.encode(path.substring(path.lastIndexOf('/') + 1)) + "/");
        }
        else if (!(isCurrent && sendFromOtherPage(request)) && !sendForDeepLink(request, page))
        {
            replyNotFound(request);
        }
    }

    /**
     * macOS stores an accented letter as two characters, and finds a file by either form. So a page that works there
     * may request the other form than its file has.
     */
    private static String spellingIn(final Page page, final String path) throws IOException
    {
        for (final Normalizer.Form form : List.of(Normalizer.Form.NFD, Normalizer.Form.NFC))
        {
            final String other = Normalizer.normalize(path, form);
            if (!other.equals(path) && page.find(path).isEmpty() && page.find(other).isPresent())
            {
                return other;
            }
        }
        return path;
    }

    /**
     * A program that proves the ownership of a domain writes into the project's folder, whichever version is current.
     * And a browser that runs an earlier page still needs the assets of that page. For anybody else, a file that
     * a deployment has removed is gone.
     */
    private boolean sendFromOtherPage(final PageRequest request) throws IOException
    {
        final String name = request.fileName();
        final boolean isOfRunningPage = !name.endsWith(".html") && !DeepLinks.isDeepLink(request) &&
            request.header("Service-Worker").isEmpty() &&
            (!request.header(HttpHeaderNames.REFERER).isEmpty() ||
            request.header("Sec-Fetch-Site").equals("same-origin"));
        final List<? extends Page> others = name.startsWith(WELL_KNOWN) ? folder.stream().toList() :
            isOfRunningPage ? versions.previous() : List.of();
        for (final Page other : others)
        {
            if (send(request, HttpResponseStatus.OK, other, name))
            {
                return true;
            }
        }
        return false;
    }

    /** {@code /about} means {@code about.html}. A page with a file for unknown addresses has no other deep links. */
    private boolean sendForDeepLink(final PageRequest request, final Page page) throws IOException
    {
        if (request.path().startsWith(WELL_KNOWN))
        {
            return false;
        }
        if (DeepLinks.isDeepLink(request) && send(request, HttpResponseStatus.OK, page, request.path() + ".html"))
        {
            return true;
        }
        if (page.find(NOT_FOUND).isPresent())
        {
            request.http().headers().remove(HttpHeaderNames.IF_NONE_MATCH).remove(HttpHeaderNames.RANGE);
            return request.header(HttpHeaderNames.ACCEPT).contains("text/html") && send(
                new PageRequest(request.http(), NOT_FOUND, request.out()), HttpResponseStatus.NOT_FOUND, page,
                NOT_FOUND);
        }
        final Optional<String> asset = DeepLinks.addressOfAsset(page, request);
        if (asset.isPresent())
        {
            redirect(request, asset.get());
            return true;
        }
        final Optional<String> home =
            DeepLinks.isDeepLink(request) ? DeepLinks.homeOf(page, request.path()) : Optional.empty();
        return home.isPresent() && send(request, HttpResponseStatus.OK, page, home.get() + PageRequest.INDEX);
    }

    /** Returns false if the page has no such file. */
    private boolean send(final PageRequest request, final HttpResponseStatus status, final Page page, final String name)
        throws IOException
    {
        final Optional<PageFile> file = page.find(name);
        if (file.isPresent())
        {
            files.send(request, status, page, name, file.get()).exceptionally((unreadable) ->
            {
                replyNotFound(request);
                return null;
            });
        }
        return file.isPresent();
    }

    /** @param address relative, so that it cannot name another host, and holds below any path of a proxy. */
    private static void redirect(final PageRequest request, final String address)
    {
        final FullHttpResponse reply = textOf(HttpResponseStatus.FOUND, "The file has another address.");
        reply.headers().set(HttpHeaderNames.LOCATION, address + request.query());
        request.out().apply(reply);
    }

    private void replyNotFound(final PageRequest request)
    {
        request.out().apply(textOf(HttpResponseStatus.NOT_FOUND,
            folder.isPresent() || !request.http().uri().equals("/") ?
            "There is no such file." : "This server has no page. Connect by WebSocket."));
    }

    private static FullHttpResponse textOf(final HttpResponseStatus status, final String sentence)
    {
        final FullHttpResponse reply = new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1, status, Unpooled.copiedBuffer(sentence + "\n", StandardCharsets.UTF_8));
        reply.headers().set(HttpHeaderNames.CONTENT_TYPE, "text/plain; charset=utf-8");
        // A CDN keeps a 404 for minutes by default, although the next deployment may bring the file.
        reply.headers().set(HttpHeaderNames.CACHE_CONTROL, "no-store");
        HttpUtil.setContentLength(reply, reply.content().readableBytes());
        return reply;
    }

    @Override
    public void close()
    {
        List.of(hasher, quickCompressor, slowCompressor).forEach(ExecutorService::shutdownNow);
        reader.shutdown();
    }
}

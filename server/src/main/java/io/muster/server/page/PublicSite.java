package io.muster.server.page;

import io.muster.codecs.Keyword;
import io.muster.node.settings.Settings;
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
import java.net.InetAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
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
    private static final String INDEX = "index.html";
    private static final Pattern OF_VERSION = Pattern.compile("(?s)/versions/([0-9a-z]{12})(/.*|)");

    private final ExecutorService reader = Executors.newSingleThreadExecutor((task) -> new Thread(task, "page"));
    private final Optional<PageFolder> folder;
    private final boolean isFolderGiven;
    private final VersionPages versions;
    private final Supplier<ReadApiServer> readApi;

    /** @param readApi returns null while the world node starts, and if the API is off. */
    public PublicSite(
        final Settings settings,
        final Optional<Path> ofProject,
        final VersionPages versions,
        final Supplier<ReadApiServer> readApi)
    {
        final String given = settings.file("server.pageDir", "", "files for browsers; empty: the project's page");
        settings.require(given.isEmpty() || Files.isDirectory(Path.of(given)),
            "server.pageDir: there is no directory " + given);
        folder = (given.isEmpty() ? ofProject : Optional.of(Path.of(given))).map(PageFolder::new);
        isFolderGiven = !given.isEmpty();
        this.versions = versions;
        this.readApi = readApi;
    }

    @Override
    public void reply(
        final HttpRequest request, final InetAddress caller, final Function<HttpObject, ChannelFuture> out)
    {
        final ReadApiServer api = readApi.get();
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
            final String rawPath = request.uri().replaceFirst("(?s)\\?.*", "");
            // In a path, unlike in a query, a plus is no space.
            final String path = URLDecoder.decode(rawPath.replace("+", "%2B"), StandardCharsets.UTF_8);
            final Optional<PageFile> found = find(path.endsWith("/") ? path + INDEX : path);
            if (found.isPresent())
            {
                new FileReply(out, reader).send(request, found.get().file());
            }
            else if (!path.endsWith("/") && find(path + "/" + INDEX).isPresent())
            {
                out.apply(redirectOf(request.uri(), rawPath));
            }
            else
            {
                throw new NoSuchFileException(path);
            }
        }
        catch (final IOException ex)
        {
            out.apply(textOf(HttpResponseStatus.NOT_FOUND,
                folder.isPresent() || !request.uri().equals("/") ?
                "There is no such file." : "This server has no page. Connect by WebSocket."));
        }
        catch (final IllegalArgumentException ex)
        {
            out.apply(textOf(HttpResponseStatus.BAD_REQUEST, "The path is malformed."));
        }
    }

    /** The page of the current version takes precedence over a folder that is served in place. */
    private Optional<PageFile> find(final String path) throws IOException
    {
        final Matcher named = OF_VERSION.matcher(path);
        final Optional<? extends Page> ofVersion = named.matches() ? versions.of(Keyword.of(named.group(1))) :
            isFolderGiven ? Optional.empty() : versions.of(versions.current());
        final Optional<? extends Page> page = named.matches() || ofVersion.isPresent() ? ofVersion : folder;
        return page.isEmpty() ? Optional.empty() :
            page.get().find((named.matches() ? named.group(2) : path).replaceFirst("^/+", ""));
    }

    /** The links of an index need the slash. The new address is relative, so that it cannot name another host. */
    private static FullHttpResponse redirectOf(final String target, final String path)
    {
        final FullHttpResponse reply = textOf(HttpResponseStatus.FOUND, "This is a directory.");
        reply.headers().set(HttpHeaderNames.LOCATION,
            "./" + path.substring(path.lastIndexOf('/') + 1) + "/" + target.substring(path.length()));
        return reply;
    }

    private static FullHttpResponse textOf(final HttpResponseStatus status, final String sentence)
    {
        final FullHttpResponse reply = new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1, status, Unpooled.copiedBuffer(sentence + "\n", StandardCharsets.UTF_8));
        reply.headers().set(HttpHeaderNames.CONTENT_TYPE, "text/plain; charset=utf-8");
        HttpUtil.setContentLength(reply, reply.content().readableBytes());
        return reply;
    }

    @Override
    public void close()
    {
        reader.shutdown();
    }
}

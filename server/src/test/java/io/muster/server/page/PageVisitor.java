package io.muster.server.page;

import io.muster.node.settings.Settings;
import io.muster.session.version.PublicFiles;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A site that serves the folder {@code page} in place, and a browser that sends requests to that site. */
final class PageVisitor implements AutoCloseable
{
    final Path page;
    HttpResponse head;
    byte[] body;
    volatile boolean wasReady = true;

    private final PublicSite site;

    PageVisitor(final Path folder) throws IOException
    {
        this(folder, null);
    }

    /** @param versionsOrNull have their bundles in the folder, as in that of a master. */
    PageVisitor(final Path folder, final PublicFiles versionsOrNull) throws IOException
    {
        page = Files.createDirectories(folder.resolve("page"));
        site = new PublicSite(Settings.of(null, Map.of()), Optional.of(page),
            new VersionPages(folder, folder.resolve("unpacked"), () -> versionsOrNull, () -> 0, () -> wasReady),
            folder.resolve("copies"), () -> null, 0);
    }

    Path write(final String path, final String text) throws IOException
    {
        Files.createDirectories(page.resolve(path).getParent());
        return Files.writeString(page.resolve(path), text);
    }

    /** Returns the status and the body. @param headers names and values, alternating. */
    String get(final String target, final String... headers)
    {
        return send(HttpMethod.GET, target, headers);
    }

    String send(final HttpMethod method, final String target, final String... headers)
    {
        final HttpRequest request = new DefaultHttpRequest(HttpVersion.HTTP_1_1, method, target);
        for (int i = 0; i < headers.length; i += 2)
        {
            request.headers().set(headers[i], headers[i + 1]);
        }
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        final CompletableFuture<byte[]> whole = new CompletableFuture<>();
        site.reply(request, InetAddress.getLoopbackAddress(), (part) ->
        {
            if (part instanceof HttpResponse response)
            {
                head = response;
            }
            if (part instanceof HttpContent content)
            {
                bytes.writeBytes(ByteBufUtil.getBytes(content.content()));
            }
            if (part instanceof LastHttpContent)
            {
                whole.complete(bytes.toByteArray());
            }
            return new EmbeddedChannel().newSucceededFuture();
        });
        body = whole.orTimeout(30, TimeUnit.SECONDS).join();
        return head.status().code() + " " + new String(body, StandardCharsets.UTF_8);
    }

    /** Returns a header of the last reply, or null. */
    String header(final String name)
    {
        return head.headers().get(name);
    }

    @Override
    public void close()
    {
        site.close();
    }
}

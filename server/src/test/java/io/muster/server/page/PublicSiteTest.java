package io.muster.server.page;

import io.muster.node.settings.Settings;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class PublicSiteTest
{
    @TempDir
    private Path folder;
    private PublicSite site;
    private HttpResponse head;

    @BeforeEach
    void createPage() throws IOException
    {
        final Path page = Files.createDirectories(folder.resolve("page"));
        Files.writeString(folder.resolve("secret"), "secret");
        Files.writeString(Files.createDirectory(folder.resolve("page2")).resolve("index.html"), "secret");
        Files.writeString(page.resolve(".env"), "secret");
        Files.writeString(page.resolve("index.html"), "0123456789");
        Files.writeString(page.resolve("a b+c.wasm"), "code");
        Files.writeString(Files.createDirectory(page.resolve("sub")).resolve("index.html"), "sub");
        Files.writeString(Files.createDirectory(page.resolve(".well-known")).resolve("proof"), "proof");
        Files.createSymbolicLink(page.resolve("inside"), page.resolve("sub/index.html"));
        Files.createSymbolicLink(page.resolve("file"), folder.resolve("secret"));
        Files.createSymbolicLink(page.resolve("hidden"), page.resolve(".env"));
        Files.createSymbolicLink(page.resolve("beside"), folder.resolve("page2"));
        site = new PublicSite(Settings.of(null, Map.of()), Optional.of(page),
            new VersionPages(page, page, () -> null, () -> 0), () -> null);
    }

    @AfterEach
    void close()
    {
        site.close();
    }

    @ParameterizedTest
    @ValueSource(strings = { "/../secret", "/%2e%2e/secret", "/%2e%2e%2fsecret", "/%252e%252e/secret", "../secret",
        "/sub/../../secret", "/..%5csecret", "/%c0%ae%c0%ae/secret", "/../page2/", "/.well-known/../../secret",
        "/index.html%00", "/.env", "/%2eenv", "/file", "/hidden", "/beside/", "/beside", "/beside/index.html",
        "/FOLDER/secret", "FOLDER/secret", "/%2fFOLDER/secret", "file://FOLDER/secret", "/missing", "/index.html/" })
    void shouldNeverLeaveItsFolder(final String target)
    {
        assertEquals("404 There is no such file.\n", get(target.replace("FOLDER", folder.toString())));
    }

    @ParameterizedTest
    @CsvSource({ "/,200 0123456789", "/?room=/../x,200 0123456789", "/sub/,200 sub", "/inside,200 sub",
        "/a%20b+c.wasm,200 code", "/.well-known/proof,200 proof", "/%zz,400 The path is malformed.",
        "/v1/counts,503 The read API is off" })
    void shouldReply(final String target, final String expected)
    {
        assertTrue(get(target).startsWith(expected), get(target));
    }

    @ParameterizedTest
    @CsvSource({ "2-4,206 234", "7-,206 789", "-2,206 89", "8-99,206 89", "4-2,200 0123456789", "10-,200 0123456789",
        "-,200 0123456789" })
    void shouldSendARange(final String range, final String expected)
    {
        assertEquals(expected, get("/", "Range", "bytes=" + range));
    }

    @Test
    void shouldNameTheTypeAndNotSendAKnownFileAgain()
    {
        get("/a%20b+c.wasm");
        assertEquals("application/wasm", head.headers().get("Content-Type"));
        assertEquals("304 ", get("/a%20b+c.wasm", "If-None-Match", head.headers().get("ETag")));
    }

    @Test
    void shouldRedirectToTheIndexOfADirectoryOnTheSameHost()
    {
        assertTrue(get("//sub?x=1").startsWith("302"));
        assertEquals("./sub/?x=1", head.headers().get("Location"));
    }

    /** Returns the status and the body. */
    private String get(final String target, final String... header)
    {
        final HttpRequest request = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, target);
        if (header.length > 0)
        {
            request.headers().set(header[0], header[1]);
        }
        final StringBuilder reply = new StringBuilder();
        final CompletableFuture<String> whole = new CompletableFuture<>();
        site.reply(request, InetAddress.getLoopbackAddress(), (part) ->
        {
            if (part instanceof HttpResponse response)
            {
                head = response;
                reply.append(response.status().code()).append(' ');
            }
            if (part instanceof HttpContent content)
            {
                reply.append(content.content().toString(StandardCharsets.UTF_8));
            }
            if (part instanceof LastHttpContent)
            {
                whole.complete(reply.toString());
            }
            return new EmbeddedChannel().newSucceededFuture();
        });
        return whole.orTimeout(30, TimeUnit.SECONDS).join();
    }
}

package io.muster.server.page;

import io.muster.node.version.PageContent;
import io.muster.node.version.PageIndex;
import io.netty.handler.codec.http.HttpMethod;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

/** The encodings, the tags and the headers of files. */
class FileRepliesTest
{
    private static final String ACCEPT = "Accept-Encoding";
    private static final String ENCODING = "Content-Encoding";
    private static final String NEW_IN_BROTLI = "0b01806e657703";
    /** Too large to be hashed by the thread of the page. */
    private static final String SCRIPT = "0123456789".repeat(30_000);

    private PageVisitor visitor;

    @BeforeEach
    void open(@TempDir final Path folder) throws IOException
    {
        visitor = new PageVisitor(folder);
    }

    @AfterEach
    void close()
    {
        visitor.close();
    }

    @ParameterizedTest
    @CsvSource({ "a.framework.js.br,text/javascript; charset=utf-8,br", "a.wasm.gz,application/wasm,gzip",
        "a.data.br,application/octet-stream,br", "a.symbols.json.gz,application/json,gzip",
        "level.json.gz,application/octet-stream,", "a.tar.gz,application/octet-stream,", "a.AVIF,image/avif,",
        "app.webmanifest,application/manifest+json,", ".well-known/apple-app-site-association,application/json,",
        "a.svgz,image/svg+xml,gzip" })
    void shouldNameTheTypeAndTheEncodingOfAFile(final String name, final String type, final String encoding)
        throws IOException
    {
        visitor.write("Build.loader.js", "");
        visitor.write(name, "bytes");

        assertEquals("200 bytes", visitor.get("/" + name, ACCEPT, "gzip, br"));
        assertEquals(type, visitor.header("Content-Type"));
        assertEquals(encoding, visitor.header(ENCODING));
        assertEquals("206 yt", visitor.get("/" + name, "Range", "bytes=1-2"));
    }

    @ParameterizedTest
    @CsvSource({ "index.wasm.gz,empty,", "assets.data.br,empty,", "a.js.gz,empty,", "a.js.gz,script,gzip",
        "Build/b.wasm.gz,empty,gzip" })
    void shouldLeaveAFileOutsideABuildOfUnityToThePage(final String name, final String use, final String encoding)
        throws IOException
    {
        visitor.write("Build/a.framework.js.gz", "");
        visitor.write(name, "bytes");

        assertEquals("200 bytes", visitor.get("/" + name, ACCEPT, "gzip, br", "Sec-Fetch-Dest", use));
        assertEquals(encoding, visitor.header(ENCODING));
        assertEquals(encoding == null, visitor.header("Content-Type").equals("application/octet-stream"));
    }

    @Test
    void shouldListOneDirectoryOfALargePage()
    {
        final SortedMap<String, PageContent> files = new TreeMap<>();
        List.of("a.js", "b.js", "b/c.js", "b/d/e.js", "b/f.js", "c/g.js").forEach((path) -> files.put(path, null));
        final Page page = new IndexedPage(new PageIndex(files), visitor.page);

        assertEquals(List.of("a.js", "b.js"), page.namesIn("").toList());
        assertEquals(List.of("c.js", "f.js"), page.namesIn("b/").toList());
    }

    @ParameterizedTest
    @CsvSource({ "game.arcd0,gzip", "level.bundle,gzip", "map.tmj,gzip", "film.mp4," })
    void shouldCompressTheDataOfEngines(final String name, final String encoding) throws IOException
    {
        visitor.write(name, "0123456789".repeat(100));

        visitor.get("/" + name, ACCEPT, "gzip");

        assertEquals(encoding, visitor.header(ENCODING));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = { "gzip, deflate, br|br", "gzip|gzip", "BR;q=0, *|gzip", "*|br",
        "br; q=0.5, gzip|gzip", "identity|", "gzip;q=0|" })
    void shouldSendTheCompressedFileThatTheBrowserPrefers(final String accepted, final String encoding)
        throws IOException
    {
        final Map<String, byte[]> bodies = Map.of("null", "new".getBytes(StandardCharsets.UTF_8),
            "br", HexFormat.of().parseHex(NEW_IN_BROTLI), "gzip", gzip("new"));
        Files.write(visitor.page.resolve("game.wasm"), bodies.get("null"));
        Files.write(visitor.page.resolve("game.wasm.br"), bodies.get("br"));
        Files.write(visitor.page.resolve("game.wasm.gz"), bodies.get("gzip"));

        visitor.get("/game.wasm", ACCEPT, accepted);

        assertArrayEquals(bodies.get(String.valueOf(encoding)), visitor.body);
        assertEquals(encoding, visitor.header(ENCODING));
        assertEquals("application/wasm", visitor.header("Content-Type"));
        assertEquals(ACCEPT, visitor.header("Vary"));
    }

    /** Brotli of an earlier build, a cut file, an empty file, and text. */
    @ParameterizedTest
    @ValueSource(strings = { "0b01806f6c6403", "0b01806e65", "", "6e6577" })
    void shouldIgnoreACompressedFileWithOtherContentsWhateverItsTime(final String brotli) throws IOException
    {
        Files.setLastModifiedTime(visitor.write("game.js", "new"), FileTime.fromMillis(0));
        Files.write(visitor.page.resolve("game.js.br"), HexFormat.of().parseHex(brotli));
        Files.write(visitor.page.resolve("game.js.gz"), gzip("new, and more"));
        assertEquals("200 new", visitor.get("/game.js", ACCEPT, "gzip, br"));

        Files.setLastModifiedTime(Files.write(visitor.page.resolve("game.js.gz"), gzip("new")), FileTime.fromMillis(0));
        visitor.get("/game.js", ACCEPT, "gzip, br");
        assertArrayEquals(gzip("new"), visitor.body);

        visitor.write("game.js", "now");
        assertEquals("200 now", visitor.get("/game.js", ACCEPT, "gzip, br"));
    }

    private static byte[] gzip(final String text) throws IOException
    {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes))
        {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
        return bytes.toByteArray();
    }

    @Test
    void shouldCompressAScriptAndDescribeItAlikeForHead() throws IOException
    {
        visitor.write("main.js", SCRIPT);

        visitor.get("/main.js", ACCEPT, "gzip, br");
        assertEquals(SCRIPT, new String(
            new GZIPInputStream(new ByteArrayInputStream(visitor.body)).readAllBytes(), StandardCharsets.UTF_8));
        assertEquals("gzip", visitor.header(ENCODING));
        assertEquals(String.valueOf(visitor.body.length), visitor.header("Content-Length"));

        final String ofGet = visitor.head.headers().entries().toString();
        assertEquals("200 ", visitor.send(HttpMethod.HEAD, "/main.js", ACCEPT, "gzip, br"));
        assertEquals(ofGet, visitor.head.headers().entries().toString());
    }

    @Test
    void shouldNeverMixTheBytesOfTwoEncodings() throws IOException
    {
        visitor.write("main.js", SCRIPT);
        visitor.get("/main.js");
        final String plain = visitor.header("ETag");
        visitor.get("/main.js", ACCEPT, "gzip");
        final String compressed = visitor.header("ETag");

        assertEquals("206 234", visitor.get("/main.js", ACCEPT, "gzip", "Range", "bytes=2-4", "If-Range", plain));
        assertNull(visitor.header(ENCODING));
        assertEquals("200 " + SCRIPT,
            visitor.get("/main.js", ACCEPT, "gzip", "Range", "bytes=2-4", "If-Range", compressed));
        assertEquals("200 " + SCRIPT, visitor.get("/main.js", "If-None-Match", compressed));
        assertEquals("304 ", visitor.get("/main.js", ACCEPT, "gzip", "If-None-Match", "W/" + compressed));
        assertEquals("304 ", visitor.get("/main.js", ACCEPT, "gzip", "If-None-Match", plain));
        assertEquals(plain, visitor.header("ETag"));
        assertEquals(ACCEPT, visitor.header("Vary"));
    }

    @Test
    void shouldSendAFileThatDoesNotShrinkAsItIs() throws IOException
    {
        final byte[] noise = new byte[4_096];
        new Random(1).nextBytes(noise);
        Files.write(visitor.page.resolve("a.data"), noise);

        visitor.get("/a.data", ACCEPT, "gzip");

        assertArrayEquals(noise, visitor.body);
        assertNull(visitor.header(ENCODING));
    }

    @Test
    void shouldTagAFileByItsContents() throws IOException
    {
        final Path file = Files.setLastModifiedTime(visitor.write("a.png", "first"), FileTime.fromMillis(0));
        visitor.get("/a.png");
        final String tag = visitor.header("ETag");

        Files.setLastModifiedTime(Files.writeString(file, "other"), FileTime.fromMillis(0));
        assertEquals("200 other", visitor.get("/a.png", "If-None-Match", tag));
        Files.writeString(file, "first");
        assertEquals("304 ", visitor.get("/a.png", "If-None-Match", tag));
    }

    @Test
    void shouldFollowTheFileOfHeadersAndNotServeIt() throws IOException
    {
        visitor.write("index.html", "page");
        visitor.write("_headers", "\uFEFF# threads\r\n/\r\n  Cross-Origin-Opener-Policy: same-origin \r\n");
        visitor.get("/room/k7xq2m", "Accept", "text/html");
        assertEquals("same-origin", visitor.header("Cross-Origin-Opener-Policy"));
        final String tag = visitor.header("ETag");
        assertEquals("304 ", visitor.get("/index.html", "If-None-Match", tag));
        assertEquals("same-origin", visitor.header("Cross-Origin-Opener-Policy"));
        assertEquals("404 There is no such file.\n", visitor.get("/_headers", "Accept", "text/html"));

        visitor.write("_headers", "");

        assertEquals("200 page", visitor.get("/", "If-None-Match", tag));
        assertNotEquals(tag, visitor.header("ETag"));
    }

    @ParameterizedTest
    @ValueSource(strings = { "x-UTF-16LE-BOM", "UTF-16", "UTF-16LE", "windows-1252" })
    void shouldFollowTheFileOfHeadersInTheEncodingOfAStoredVersion(final String charset) throws IOException
    {
        final Path page = visitor.write("index.html", "page");
        Files.write(page.resolveSibling("_headers"), "/\r\n  X-Mode: a\r\n# Zo\u00EB\r\n".getBytes(charset));

        visitor.get("/");

        assertEquals("a", visitor.header("X-Mode"));
    }

    @Test
    void shouldLetTheFileOfHeadersDecideTheEncoding() throws IOException
    {
        visitor.write("a.js", SCRIPT);
        visitor.write("b.loader.js", "");
        visitor.write("b.wasm.gz", "inflated by the page");
        visitor.write("_headers", "/a.js\n  Content-Encoding: br\n/*.gz\n  ! Content-Encoding\n");

        assertEquals("200 " + SCRIPT, visitor.get("/a.js", ACCEPT, "gzip, br"));
        assertEquals("br", visitor.header(ENCODING));
        visitor.get("/b.wasm.gz", ACCEPT, "gzip, br");
        assertNull(visitor.header(ENCODING));
    }
}

package io.muster.server.page;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

class PublicSiteTest
{
    @TempDir
    private Path folder;
    private PageVisitor visitor;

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
        visitor = new PageVisitor(folder);
    }

    @AfterEach
    void close()
    {
        visitor.close();
    }

    @ParameterizedTest
    @ValueSource(strings = { "/../secret", "/%2e%2e/secret", "/%2e%2e%2fsecret", "/%252e%252e/secret", "../secret",
        "/sub/../../secret", "/..%5csecret", "/%c0%ae%c0%ae/secret", "/../page2/", "/.well-known/../../secret",
        "/index.html%00", "/.env", "/%2eenv", "/file", "/hidden", "/beside/", "/beside", "/beside/index.html",
        "/FOLDER/secret", "FOLDER/secret", "/%2fFOLDER/secret", "file://FOLDER/secret", "/missing", "/index.html/" })
    void shouldNeverLeaveItsFolder(final String target)
    {
        assertEquals("404 There is no such file.\n", visitor.get(target.replace("FOLDER", folder.toString())));
    }

    @ParameterizedTest
    @CsvSource({ "/,200 0123456789", "/?room=/../x,200 0123456789", "/sub/,200 sub", "/inside,200 sub",
        "/a%20b+c.wasm,200 code", "/.well-known/proof,200 proof", "/%zz,400 The path is malformed.",
        "/v1/counts,503 The read API is off", "https://a.example/sub/,200 sub", "http://a.example:80,200 0123456789",
        "https://a.example/v1/counts,503 The read API is off" })
    void shouldReply(final String target, final String expected)
    {
        assertTrue(visitor.get(target).startsWith(expected), visitor.get(target));
    }

    @ParameterizedTest
    @CsvSource({ "2-4,206 234", "7-,206 789", "-2,206 89", "8-99,206 89", "4-2,200 0123456789", "10-,200 0123456789",
        "-,200 0123456789" })
    void shouldSendARange(final String range, final String expected)
    {
        assertEquals(expected, visitor.get("/", "Range", "bytes=" + range));
    }

    @Test
    void shouldNameTheTypeAndNotSendAKnownFileAgain()
    {
        visitor.get("/a%20b+c.wasm");
        assertEquals("application/wasm", visitor.header("Content-Type"));
        assertEquals("304 ", visitor.get("/a%20b+c.wasm", "If-None-Match", visitor.header("ETag")));
    }

    @Test
    void shouldFindAnAccentedNameInEitherForm() throws IOException
    {
        assumeTrue(System.getProperty("sun.jnu.encoding").equals("UTF-8"), "the locale has no such names");
        visitor.write("cafe\u0301.png", "from a Mac");
        visitor.write("th\u00e9.png", "from Linux");

        assertEquals("200 from a Mac", visitor.get("/caf%C3%A9.png"));
        assertEquals("200 from Linux", visitor.get("/the%CC%81.png"));
    }

    @Test
    void shouldKeepTheLackOfAFileOutOfCaches()
    {
        assertTrue(visitor.get("/assets/next.js").startsWith("404"));
        assertEquals("no-store", visitor.header("Cache-Control"));
    }

    @Test
    void shouldSendNoPageBeforeItKnowsTheCurrentVersion()
    {
        visitor.wasReady = false;

        assertEquals("200 proof", visitor.get("/.well-known/proof"));
        assertEquals("503 The server is starting.\n", visitor.get("/versions/0123456789ab/"));
        assertEquals("503 The server is starting.\n", visitor.get("/"));
        assertEquals("2", visitor.header("Refresh"));
    }

    @Test
    void shouldRedirectToTheIndexOfADirectoryOnTheSameHost()
    {
        assertTrue(visitor.get("//sub?x=1").startsWith("302"));
        assertEquals("./sub/?x=1", visitor.header("Location"));
    }
}

package io.muster.server.page;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;

class DeepLinksTest
{
    private static final String MISSING = "404 There is no such file.\n";

    private PageVisitor visitor;

    @BeforeEach
    void open(@TempDir final Path folder) throws IOException
    {
        visitor = new PageVisitor(folder);
        visitor.write("index.html", "game");
        visitor.write("js/main.js", "script");
        visitor.write("editor/index.html", "editor");
        visitor.write("editor/a b.css", "style");
    }

    @AfterEach
    void close()
    {
        visitor.close();
    }

    @ParameterizedTest
    @CsvSource({ "/room/k7xq2m,text/html,game", "/room/k7xq2m/?a=b.js,text/html,game", "/room/k7xq2m,*/*,game",
        "/player/ada.lovelace,text/html,game", "/editor/map/1,text/html,editor", "/js/gone.js,text/html,",
        "/Build/a.data.br,text/html,", "/levels/a.level,*/*,", "/avatars/7,image/*,", "/.git/HEAD,text/html,",
        "/.well-known/acme-challenge/gone,text/html,", "/versions/0123456789ab/,text/html,",
        "/invite/ada@example.org,text/html,game", "/from/example.com,text/html,game", "/game.apk,text/html," })
    void shouldReplyWithAnIndexOnlyToARequestForADocument(final String target, final String accept, final String index)
    {
        assertEquals(index == null ? MISSING : "200 " + index, visitor.get(target, "Accept", accept));
    }

    @Test
    void shouldTellAScriptThatAFileWithoutAnExtensionIsMissing()
    {
        assertEquals(MISSING, visitor.get("/bundles/level1", "Accept", "*/*", "Referer", "http://a/"));
        assertEquals(MISSING, visitor.get("/bundles/level1", "Accept", "*/*", "Sec-Fetch-Dest", "empty"));
    }

    @ParameterizedTest
    @CsvSource({ "/room/js/main.js?v=1,/room/k7,../../js/main.js?v=1",
        "/room/js/main.js,/coins/room/k7?a=/,../../js/main.js", "/room/k7/js/main.js,/room/k7/,../../../js/main.js",
        "/editor/map/a%20b.css,/editor/map/1,../a%20b.css", "/room/js/gone.js,/room/k7,", "/room/js/main.js,/,",
        "/editor/js/main.js,/editor/,", "/room/js/main.js,/room/a.html,", "/room/js/main.js,/%zz," })
    void shouldLeadToTheAssetsOfAPageAtADeepLink(final String target, final String page, final String location)
    {
        visitor.get(target, "Referer", "https://a.example" + page);

        assertEquals(location == null ? 404 : 302, visitor.head.status().code());
        assertEquals(location, visitor.header("Location"));
    }

    @ParameterizedTest
    @CsvSource({ "no-referrer,same-origin", "unsafe-url,unsafe-url",
        "'origin, Strict-Origin','origin-when-cross-origin, strict-origin-when-cross-origin'" })
    void shouldLetAPageNameItsDeepLinkToItsOwnServer(final String given, final String sent) throws IOException
    {
        visitor.write("_headers", "/*\n  Referrer-Policy: " + given);

        visitor.get("/room/k7xq2m", "Accept", "text/html");
        assertEquals(sent, visitor.header("Referrer-Policy"));
        visitor.get("/", "Accept", "text/html");
        assertEquals(given, visitor.header("Referrer-Policy"));
    }

    @Test
    void shouldFindADocumentWithoutItsExtension() throws IOException
    {
        visitor.write("about.html", "about");
        visitor.write("404.html", "lost");

        assertEquals("200 about", visitor.get("/about", "Accept", "text/html"));
        assertEquals(MISSING, visitor.get("/about", "Accept", "image/*"));
    }

    @Test
    void shouldHaveNoDeepLinksWithAFileForUnknownAddresses() throws IOException
    {
        visitor.write("404.html", "lost");

        assertEquals("404 lost", visitor.get("/room/k7xq2m", "Accept", "text/html", "If-None-Match", "*"));
        assertEquals(MISSING, visitor.get("/room/k7xq2m", "Accept", "*/*"));
    }
}

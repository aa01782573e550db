package io.muster.server.page;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class HeaderRulesTest
{
    private final List<String> warnings = new ArrayList<>();

    @Test
    void shouldJoinTheValuesOfAllMatchingRules()
    {
        final String rules = """
            /*
              X-Robots-Tag: nosnippet
              Cross-Origin-Embedder-Policy: require-corp
              X-Frame-Options: DENY
            /assets/*.png
              x-robots-tag: noindex
              Cross-Origin-Embedder-Policy: credentialless
              ! X-Frame-Options
              Cache-Control: max-age=600
            """;

        assertEquals("[x-robots-tag=nosnippet, noindex, cross-origin-embedder-policy=credentialless, " +
            "cache-control=max-age=600]", headersOf(rules, "/assets/a/b.png"));
        assertEquals("[cache-control=no-cache, x-robots-tag=nosnippet, cross-origin-embedder-policy=require-corp, " +
            "x-frame-options=DENY]", headersOf(rules, "/assets/bxpng"));
        assertEquals(List.of(), warnings);
    }

    @Test
    void shouldMatchHostsAndInsertEscapedPlaceholders()
    {
        final String rules = """
            https://:name.example.com/maps/:map/*
              Cache-Control: :name :map :splat :other *
            https://other.example.com/*
              Cache-Control: other
            """;

        assertEquals("[cache-control=play a%0D%0A%241 b/c :other *]", headersOf(rules, "/maps/a\r\n$1/b/c"));
        assertEquals("[cache-control=no-cache]", headersOf(rules, "/maps/a"));
    }

    @Test
    void shouldNameEachLineWithoutAnEffectAndKeepTheOthers()
    {
        final String rules = """
            /*
              Content-Length: 1
              ETag: 1
              no colon
              A: kept
            *.wasm
              B: of a wrong path
            /*/*/*
              C: of a slow path
            """;

        assertEquals("[cache-control=no-cache, a=kept]", headersOf(rules, "/a/b/c.wasm"));
        assertEquals(List.of("2", "3", "4", "6", "7", "8", "9"),
            warnings.stream().map((warning) -> warning.split(" ")[1]).toList());
    }

    /** A tilde stands for the end of a line. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /assets/*  # hashed names~  A: 1                     | a=1           |
        /assets/* // hashed~  A: 1 # f\u00FCr alle            | a=1           |
        /*~  A: #fff~  B: n="a #1" # c                       | a=#fff, b=n="a #1" |
        /assets/my file.js~A: 1                              | a=1           |
        /*~  // for threads~  A: 1~  //old~/* more */~  B: 2 | a=1, b=2      | 2 4 5
        /*~  A: x~    https://api.example.com/v1~  B: 2      | a=x, b=2      | 3
        /*~  A: x~  https://api.example.com~  data:;~  B: 2  | a=x, b=2      | 3 4
        /*~  A: report-uri~    /reports~  B: 2               | a=report-uri, b=2 | 3
        /*~  A: 1~  /other/*~  B: 2                          | a=1           | 3
        /*~  A: 1~~  /assets/*~    B: 2                      | a=1, b=2      |
        /*~  A: 1~//other/*~  B: 2                           | a=1           | 3 4
        /*~  A: 1~https://example.com~  B: 2                 | a=1           | 3 4
        /assets/*~/other/*~  A: 1                            |               | 1
        /assets/* A: 1                                       |               | 1
        /assets/*:~  A: 1                                    |               | 1 2
        /a/* /assets/*~  A: 1                                |               | 1 2
        /assets/*.{js,css}~  A: 1                            |               | 1 2
        /assets/*?v=1~  A: 1                                 |               | 1 2
        """)
    void shouldReadALineAsItWasMeantOrNameIt(final String rules, final String headers, final String lines)
    {
        assertEquals("[cache-control=no-cache" + (headers == null ? "" : ", " + headers) + "]",
            headersOf(rules.replace('~', '\n'), "/assets/my file.js"));
        assertEquals(lines == null ? List.of() : List.of(lines.split(" ")),
            warnings.stream().map((warning) -> warning.split(" ")[1]).toList());
    }

    private String headersOf(final String rules, final String path)
    {
        final HttpHeaders headers = new DefaultHttpHeaders().set("cache-control", "no-cache");
        new HeaderRules(rules, warnings::add).apply(headers, "Play.example.com:8443", List.of(path));
        return headers.entries().toString();
    }
}

package io.muster.server.page;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import org.junit.jupiter.api.Test;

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

    private String headersOf(final String rules, final String path)
    {
        final HttpHeaders headers = new DefaultHttpHeaders().set("cache-control", "no-cache");
        new HeaderRules(rules, warnings::add).apply(headers, "Play.example.com:8443", List.of(path));
        return headers.entries().toString();
    }
}

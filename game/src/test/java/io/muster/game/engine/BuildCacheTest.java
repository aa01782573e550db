package io.muster.game.engine;

import io.muster.codecs.Keyword;
import io.muster.node.version.PageContent;
import io.muster.node.version.PageIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class BuildCacheTest
{
    private final Map<PageContent, byte[]> masters = new HashMap<>();
    private final List<String> fetched = new ArrayList<>();

    @Test
    void shouldFetchOnlyChangedAndDamagedFilesAndDeleteOldBuilds(@TempDir final Path dir) throws IOException
    {
        final BuildCache cache = new BuildCache(dir, (content, out) ->
        {
            fetched.add(new String(masters.get(content), UTF_8));
            out.write(masters.get(content));
        });
        final Path first = cache.install(version("v1", "engine", "map", "old"));
        Files.writeString(first.resolve("0/file"), "written by a server");
        Files.writeString(dir.resolve("contents").resolve(contentOf("map").hash()), "mop");
        final EngineType next = version("v2", "engine", "map", "new");

        final Path second = cache.install(next);
        cache.keepOnly(List.of(next));

        assertEquals(List.of("engine", "map", "old", "map", "new"), fetched);
        assertEquals("engine", Files.readString(second.resolve("0/file")));
        assertTrue(Files.isExecutable(second.resolve("0/file")));
        assertFalse(Files.exists(first));
        assertEquals(3, dir.resolve("contents").toFile().list().length);
    }

    @Test
    void shouldRepairAScriptFromWindowsAndNoOtherFile(@TempDir final Path dir) throws IOException
    {
        final Path build = new BuildCache(dir, (content, out) -> out.write(masters.get(content)))
            .install(version("v1", "\ufeff#!/bin/sh\r\necho é\r\n", "a map\r\n"));

        assertEquals("#!/bin/sh\necho é\n", Files.readString(build.resolve("0/file")));
        assertEquals("a map\r\n", Files.readString(build.resolve("1/file")));
    }

    private EngineType version(final String name, final String... texts) throws IOException
    {
        final SortedMap<String, PageContent> files =
            new TreeMap<>(Map.of("build2/other", contentOf("of another game")));
        for (int i = 0; i < texts.length; i++)
        {
            files.put("build/" + i + "/file", contentOf(texts[i]));
        }
        return new EngineType(EngineFile.read("duel.json",
            "{\"command\": [\"a\"], \"seats\": 2, \"folder\": \"build\"}"),
            Keyword.of(name), new PageIndex(files), null);
    }

    private PageContent contentOf(final String text) throws IOException
    {
        final PageContent content = PageContent.of(new ByteArrayInputStream(text.getBytes(UTF_8)));
        masters.put(content, text.getBytes(UTF_8));
        return content;
    }
}

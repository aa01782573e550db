package io.muster.server.project;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ProjectFilesTest
{
    @TempDir
    private Path root;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        web/public/_headers.txt  | a page has this as web/public/_headers
        web/public/_Headers      | a page has this as web/public/_headers
        web/public/game/_headers | a page has this as web/public/_headers
        web/public/Index.html    | a page has this as web/public/index.html
        web/public/_redirects    | reads no redirects
        _headers                 | a project has this as web/public/_headers
        leaderboards/wins.json   | declares its leaderboards in its code
        leaderboards.json        | declares its leaderboards in its code
        queue/ranked.json        | the folders with data are
        balance/prices.json      | the folders with data are
        """)
    void shouldNameAFileThatNothingReads(final String path, final String cause) throws IOException
    {
        write("queues/duel.json", "{}");
        write(path, "{}");

        final List<String> warnings = warnings();

        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(warnings.getFirst().contains(" " + path) && warnings.getFirst().contains(cause), warnings::toString);
    }

    @Test
    void shouldNameTheLineOfARuleButNotTheFilesOfOtherTools() throws IOException
    {
        for (final String path : List.of("renovate.json", ".vscode/tasks.json", "tools/package.json", "maps/hall.json",
            "godot/items.json", "godot/main.gd", "web/public/index.html", "web/public/headers.js"))
        {
            write(path, "{}");
        }
        write("pom.xml", "<directory>maps</directory>");
        write("web/public/_headers", "/*\n  A: 1\n  ETag: 1\n");

        assertEquals(List.of("M1180 line 3 of _headers has no effect: a page cannot set etag"), warnings());
    }

    private List<String> warnings() throws IOException
    {
        final List<String> warnings = new ArrayList<>();
        final ProjectFiles files = new ProjectFiles(root, warnings::add);
        files.checkNames();
        files.page();
        return warnings;
    }

    private void write(final String path, final String text) throws IOException
    {
        Files.createDirectories(root.resolve(path).getParent());
        Files.writeString(root.resolve(path), text);
    }
}

package io.muster.operations.release;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class VersionShapesTest
{
    private static final String PLAIN = "@Saved record Daily(boolean taken) { }";
    private static final String RENAMED = "@Saved record Daily(@Formerly(\"taken\") boolean claimed) { }";

    @Test
    void shouldFindARenameThatAnEarlierNodeWouldIgnore(@TempDir final Path folder) throws IOException
    {
        final CompiledVersions versions = new CompiledVersions(folder, List.of(PLAIN, RENAMED));

        assertFalse(versions.describe(PLAIN, 0).hasFormerNames());
        assertTrue(VersionShapes.join(List.of(versions.describe(RENAMED, 0))).hasFormerNames());
    }

    @Test
    void shouldFindACollectionThatAnEarlierNodeWouldHold(@TempDir final Path folder) throws IOException
    {
        final String town = "interface Town extends io.muster.game.GameType { " +
            "default java.util.List<String> readOnlyCollections() { return java.util.List.of(\"bag\"); } }";
        final CompiledVersions versions = new CompiledVersions(folder, List.of(PLAIN, town));

        assertFalse(versions.describe(PLAIN, 0).hasReadOnlyCollections());
        assertTrue(VersionShapes.join(List.of(versions.describe(town, 0))).hasReadOnlyCollections());
    }
}

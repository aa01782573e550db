package io.muster.server.project;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.version.PageIndex;
import io.muster.server.release.Release;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class EngineBuildsTest
{
    @TempDir
    private Path root;

    @BeforeEach
    void writeProject() throws IOException
    {
        write("engine-servers/duel.json", "\ufeff{\"command\": [\"./run\"],\r\n\"seats\": 2, \"folder\": \"build\"}");
        write("build/run", "program");
        write("build/.godot/cache", "imported");
        for (final String secret : List.of(".git/config", ".env", "app/.env.local", ".godot/export_credentials.cfg"))
        {
            write("build/" + secret, "secret");
        }
    }

    @Test
    void shouldListTheBuildOfAProjectWithoutJavaAndNoticeItsChange() throws IOException
    {
        final String before = project().fingerprint();
        final Path bundle = build();
        write("build/run", "a new program");

        assertEquals(Set.of("build/.godot/cache", "build/run"),
            PageIndex.of(bundle, PageIndex.BUILDS_ENTRY).files().keySet());
        assertEquals(List.of("duel"), new Release(bundle).gameNames());
        assertNotEquals(before, project().fingerprint());
    }

    @Test
    void shouldRefuseSourcesThatNothingWouldCompile() throws IOException
    {
        write("src/main/java/Shop.java", "class Shop { }");

        assertEquals(ErrorCode.BUILD_FAILED, assertThrows(CodedException.class, this::build).error());
    }

    @Test
    void shouldRefuseACommandThatWouldNotGetItsPort() throws IOException
    {
        write("engine-servers/duel.json", "{\"command\": [\"run\", \"${port}\"], \"seats\": 2}");

        assertEquals(ErrorCode.VERSION_INVALID, assertThrows(CodedException.class, this::build).error());
    }

    @Test
    void shouldRefuseALinkThatLeavesTheBuildOrLeadsInACircle() throws IOException
    {
        write("secret", "key");
        for (final String target : List.of("secret", "build"))
        {
            Files.deleteIfExists(root.resolve("build/link"));
            Files.createSymbolicLink(root.resolve("build/link"), root.resolve(target));

            assertEquals(ErrorCode.VERSION_INVALID, assertThrows(CodedException.class, this::build).error());
        }
    }

    @Test
    void shouldRefuseAPageThatExpectsAPassword() throws IOException
    {
        write("web/public/_headers", "\ufeff/beta/*\r\n  basic-AUTH: ada:secret\r\n");

        assertEquals(ErrorCode.VERSION_INVALID,
            assertThrows(CodedException.class, new ProjectFiles(root, (warning) -> {})::page).error());
    }

    private Project project()
    {
        return Project.of(root, root.resolve("target"), false);
    }

    private Path build()
    {
        return project().build("", root.resolve("version.jar"));
    }

    private void write(final String path, final String text) throws IOException
    {
        Files.createDirectories(root.resolve(path).getParent());
        Files.writeString(root.resolve(path), text);
    }
}

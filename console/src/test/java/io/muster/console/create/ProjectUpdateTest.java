package io.muster.console.create;

import io.muster.node.disk.DurableFiles;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** The project has the build files that {@code muster new} of 0.5 has written. */
class ProjectUpdateTest
{
    private static final String RELEASED = "0.5.0-dev14dfc327";

    @TempDir
    private Path folder;
    private Path root;
    private MusterFiles muster;

    @BeforeEach
    void copyTheReleasedProject() throws IOException
    {
        muster = new MusterFiles(MusterFiles.homeOfThisProcess());
        root = folder.resolve("old");
        DurableFiles.copy(muster.home.resolve("console/src/test/resources/releases/92ab0af9/project"), root);
        for (final String file : List.of("io/muster/muster-game-api/" + RELEASED + "/api.jar",
            "muster-client-" + RELEASED + ".tgz", "muster-client-own.tgz"))
        {
            MusterFiles.write(root.resolve("lib").resolve(file), new byte[1]);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = { "\n", "\r\n" })
    void shouldChangeOnlyTheVersionsOfAReleasedProject(final String lineEnd) throws IOException
    {
        edit("pom.xml", (text) -> text.replace("\n", lineEnd));
        final String before = read("pom.xml") + read("web/package.json");

        assertEquals(List.of("pom.xml", "web/package.json"), new ProjectUpdate(root, muster).run());

        assertEquals(before.replace(RELEASED, muster.version), read("pom.xml") + read("web/package.json"));
        assertEquals(List.of("io", muster.sdkName(), "muster-client-own.tgz"), namesIn("lib"));
        assertEquals(List.of(muster.version), namesIn("lib/io/muster/muster-game-api"));
        assertEquals(List.of(), new ProjectUpdate(root, muster).run());
    }

    @Test
    void shouldReplaceAnotherVersion() throws IOException
    {
        root = folder.resolve("my-game");
        new GameProject(root, "my-game").writeKotlin();
        final String build = read("build.gradle.kts");
        edit("build.gradle.kts", (text) -> text.replace(muster.version, "0.5.9"));
        edit("web/package.json", (text) -> text.replace(muster.version, "0.5.9"));
        Files.move(root.resolve("lib/" + muster.sdkName()), root.resolve("lib/muster-client-0.5.9.tgz"));
        Files.createDirectory(root.resolve("lib/io/muster/muster-game-api/0.5.9"));

        assertEquals(List.of("build.gradle.kts", "web/package.json"), new ProjectUpdate(root, muster).run());

        assertEquals(build, read("build.gradle.kts"));
        assertEquals(List.of("io", muster.sdkName()), namesIn("lib"));
        assertEquals(List.of(muster.version), namesIn("lib/io/muster/muster-game-api"));
    }

    @Test
    void shouldChangeNothingInAProjectWithAnOlderLayout() throws IOException
    {
        Files.createFile(root.resolve("lib/muster-game-api.jar"));

        assertRefused(ErrorCode.PROJECT_TOO_OLD);
    }

    @Test
    void shouldChangeNothingInAnotherProject() throws IOException
    {
        edit("pom.xml", (text) -> "<project/>");

        assertRefused(ErrorCode.OPTION_INVALID);
    }

    private void assertRefused(final ErrorCode expected) throws IOException
    {
        final String before = read("pom.xml") + read("web/package.json") + namesIn("lib");

        assertEquals(expected, assertThrows(CodedException.class, new ProjectUpdate(root, muster)::run).error());

        assertEquals(before, read("pom.xml") + read("web/package.json") + namesIn("lib"));
    }

    private List<String> namesIn(final String path) throws IOException
    {
        try (Stream<Path> files = Files.list(root.resolve(path)))
        {
            return files.map((file) -> file.getFileName().toString()).sorted().toList();
        }
    }

    private String read(final String path) throws IOException
    {
        return Files.readString(root.resolve(path));
    }

    private void edit(final String path, final UnaryOperator<String> change) throws IOException
    {
        Files.writeString(root.resolve(path), change.apply(read(path)));
    }
}

package io.muster.console.create;

import io.muster.node.disk.DurableFiles;
import io.muster.node.error.CodedException;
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
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The project has the build files that {@code muster new} of 0.4 has written. */
class ProjectUpdateTest
{
    @TempDir
    private Path folder;
    private Path root;
    private MusterFiles muster;

    @BeforeEach
    void copyTheReleasedProject() throws IOException
    {
        muster = new MusterFiles(MusterFiles.homeOfThisProcess());
        root = folder.resolve("old");
        DurableFiles.copy(muster.home.resolve("console/src/test/resources/releases/93ca4c75/project"), root);
        for (final String file : List.of("muster-client/index.ts", "muster-game-api.jar", "muster-client-own.tgz"))
        {
            MusterFiles.write(root.resolve("lib").resolve(file), new byte[1]);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = { "\n", "\r\n" })
    void shouldGiveAReleasedProjectTheFilesOfANewOne(final String lineEnd) throws IOException
    {
        for (final String file : List.of("pom.xml", "web/package.json", "web/tsconfig.json"))
        {
            edit(file, (text) -> text.replace("\n", lineEnd));
        }
        final ProjectUpdate update = new ProjectUpdate(root, muster);

        update.run();

        assertEquals(List.of("delete lib/muster-client"), update.notes.stream().map((it) -> it.split(",")[0]).toList());
        assertEquals(List.of("io", "muster-client", muster.sdkName(), "muster-client-own.tgz"), namesIn("lib"));
        assertTrue(read("pom.xml").contains("<muster.version>" + muster.version + "<"));
        assertFalse(read("pom.xml").contains("systemPath") || read("pom.xml").replace(lineEnd, "").contains("\n"));
        assertTrue(read("web/package.json").contains(muster.sdkName()));
        assertFalse(read("web/package.json").contains("exec") || read("web/tsconfig.json").contains("paths"));
        assertTrue(Files.exists(root.resolve("mvnw.cmd")) && Files.exists(root.resolve("web/build.mjs")));
        assertEquals(List.of(), new ProjectUpdate(root, muster).run());
    }

    @Test
    void shouldReplaceAnotherVersion() throws IOException
    {
        root = folder.resolve("my-game");
        new GameProject(root, "my-game").writeKotlin();
        final String build = read("build.gradle.kts");
        edit("build.gradle.kts", (text) -> text.replace(muster.version, "0.4.9"));
        edit("web/package.json", (text) -> text.replace(muster.version, "0.4.9"));
        Files.move(root.resolve("lib/" + muster.sdkName()), root.resolve("lib/muster-client-0.4.9.tgz"));
        Files.createDirectory(root.resolve("lib/io/muster/muster-game-api/0.4.9"));

        assertEquals(List.of("build.gradle.kts", "web/package.json"), new ProjectUpdate(root, muster).run());

        assertEquals(build, read("build.gradle.kts"));
        assertEquals(List.of("io", muster.sdkName()), namesIn("lib"));
        assertEquals(List.of(muster.version), namesIn("lib/io/muster/muster-game-api"));
    }

    @Test
    void shouldKeepAndNameWhatTheAuthorHasChanged() throws IOException
    {
        final String profile = "<profiles><profile><repositories></repositories></profile></profiles>";
        edit("pom.xml", (text) ->
            text.replace("<properties>", profile + "<properties><muster.version>1</muster.version>"));
        edit("web/package.json", (text) -> text.replace("--minify", "--minify --loader:.png=file"));
        edit("web/tsconfig.json", (text) -> text.replace("\"paths\": {", "\"paths\": { \"art\": [\"art.ts\"],"));
        final ProjectUpdate update = new ProjectUpdate(root, muster);

        update.run();

        assertEquals(2, update.notes.size(), update.notes::toString);
        assertTrue(read("pom.xml").contains(profile + "<properties><muster.version>" + muster.version));
        assertTrue(read("web/package.json").contains("--loader:.png=file"));
        assertTrue(Files.exists(root.resolve("lib/muster-client/index.ts")));
    }

    @Test
    void shouldChangeNothingInAnotherProject() throws IOException
    {
        edit("pom.xml", (text) -> "<project/>");

        assertThrows(CodedException.class, () -> new ProjectUpdate(root, muster).run());

        assertEquals(List.of("muster-client", "muster-client-own.tgz", "muster-game-api.jar"), namesIn("lib"));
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

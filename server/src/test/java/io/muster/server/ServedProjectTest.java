package io.muster.server;

import io.muster.game.runner.ServiceSet;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.version.PageIndex;
import io.muster.node.version.VersionFile;
import io.muster.node.version.ZipFiles;
import io.muster.server.project.Project;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The version that a server makes of a built folder. */
class ServedProjectTest
{
    private static final String LEVELS = "muster/config/levels.json";
    private static final String TOWN = "muster/areas/town.json";
    private static final String SPLIT = "{\"points\": [1,000, 2,500]}";
    private static final String WALK = """
        package games;
        @io.muster.game.typed.Rules(name = "walk", seatsMax = 4)
        public final class Walk extends io.muster.game.typed.TypedGame<Walk.Board>
        {
            @io.muster.game.Config
            record Levels(java.util.List<Integer> points) { }
            static final class Board { int sum; }
        }
        """;

    private static Map<String, byte[]> classes;

    private final List<String> warnings = new ArrayList<>();

    @TempDir
    private Path folder;
    private Path root;
    private Path jar;
    private Path bundle;
    private ServedProject served;

    @BeforeAll
    static void compile(@TempDir final Path sources) throws IOException
    {
        write(sources.resolve("pom.xml"), "<project/>");
        write(sources.resolve("src/main/java/.history/Walk_1.java"), "no Java");
        write(sources.resolve("src/main/java/games/Walk.java"), WALK);
        classes = ZipFiles.read(Project.of(sources, sources.resolve("target"), false)
            .build("", sources.resolve("v.jar"), (warning) -> {}), (path) -> true, VersionFile.BYTES_MAX);
    }

    @BeforeEach
    void writeFolder() throws IOException
    {
        root = folder.resolve("Acme, Inc");
        jar = root.resolve("game.jar");
        bundle = folder.resolve("build/version.jar");
        write(root.resolve("areas/town.json"), "{\"game\": \"walk\", \"capacity\": 4}");
        writeJar("{\"points\": [1]}");
    }

    @Test
    void shouldHaveTheVersionOfADeploymentAndNameEachSkippedFile() throws IOException
    {
        write(root.resolve("web/public/.well-known/a"), "");
        write(root.resolve("web/public/tutorial.save"), "");
        final long clean =
            VersionFile.versionOf(Project.of(root, folder, true).build("", folder.resolve("deployed.jar")));
        final List<String> skipped = List.of("._game.jar", "Muster.conf.txt", "queues/._ranked.json",
            "queues/ranked.json.txt", "areas/.history/town_1.json", "areas/old/town.json", "web/public/#index.html#",
            "web/public/.git/HEAD", "web/public/Thumbs.db", "web/public/index.html~", "web/public/main.js.bak",
            "web/public/main.js.save");
        for (final String file : skipped)
        {
            write(root.resolve(file), "no JSON");
        }

        assertEquals(List.of(bundle), start(true));

        assertEquals(clean, VersionFile.versionOf(bundle));
        assertEquals(List.of(TOWN, LEVELS, "muster/page/.well-known/a", "muster/page/tutorial.save"), parts());
        assertEquals(skipped.stream().map((file) -> file.replaceFirst("(/\\.\\w+)/.*", "$1")).toList(),
            warnings.stream().map((line) -> line.replaceFirst("M1180 skipped (\\S+):.*", "$1")).toList());
    }

    @Test
    void shouldWarnAboutBalanceDataThatNoRecordReads() throws IOException
    {
        write(root.resolve("config/levels.json"), "{\"points\": []}");
        write(root.resolve("config/level.json"), "\"no JSON");

        start(true);

        assertEquals(
            List.of("M1180 no record with @Config reads config/level.json; the records read levels.json"), warnings);
    }

    @Test
    void shouldStartWithMisreadNumbersOnlyIfTheServerHasRunBefore()
    {
        writeJar(SPLIT);

        assertTrue(assertThrows(CodedException.class, () -> start(true)).getMessage().contains("levels.json:1: 000"));
        assertEquals(List.of(jar), start(false));
        assertTrue(warnings.get(0).startsWith("the project is not deployed: M1300"), warnings::toString);
    }

    @Test
    void shouldKeepItsVersionUntilAValidJarReplacesIt() throws IOException
    {
        start(true);
        final long first = VersionFile.versionOf(bundle);
        writeJar(SPLIT);

        assertEquals(List.of(bundle), start(false));
        assertEquals(first, VersionFile.versionOf(bundle));

        writeJar("{\"points\": []}");
        assertFalse(served.rebuildIfReplaced(), "the copy may be incomplete");
        assertTrue(served.rebuildIfReplaced());
        assertFalse(served.rebuildIfReplaced());
        assertNotEquals(first, VersionFile.versionOf(bundle));
    }

    @Test
    void shouldRunSeveralJarsAndStopNoneOfTheirServices()
    {
        final List<Path> others = List.of(root.resolve("other.jar"), root.resolve("third.jar"));
        others.forEach((other) -> ZipFiles.write(other, Map.of()));
        assertEquals(List.of(bundle, others.get(0), others.get(1)), start(true));
        assertEquals(List.of(TOWN, LEVELS), parts());

        others.forEach((other) -> ZipFiles.write(other, Map.of(ServiceSet.INDEX, "Shop buy".getBytes(UTF_8))));
        assertEquals(List.of(jar, others.get(0), others.get(1)), start(true));
    }

    @Test
    void shouldLeaveAPageInPlaceThatIsTooLargeForAVersion() throws IOException
    {
        write(root.resolve("web/public/film.mp4"), "");
        try (RandomAccessFile film = new RandomAccessFile(root.resolve("web/public/film.mp4").toFile(), "rw"))
        {
            film.setLength(PageIndex.BYTES_MAX + 1L);
        }

        assertEquals(List.of(bundle), start(true));
        assertEquals(List.of(TOWN, LEVELS), parts());
        assertTrue(warnings.get(0).contains("M1301"), warnings::toString);
    }

    @Test
    void shouldKeepItsVersionIfItsSourcesNoLongerCompile() throws IOException
    {
        root = folder.resolve("sources");
        final Path source = root.resolve("src/main/java/games/Walk.java");
        write(root.resolve("pom.xml"), "<project/>");
        write(root.resolve("config/levels.json"), "{\"points\": []}");
        write(source, "no Java");
        assertEquals(ErrorCode.BUILD_FAILED, assertThrows(CodedException.class, () -> start(true)).error());
        write(source, WALK);
        start(true);
        final long first = VersionFile.versionOf(bundle);
        write(source, WALK.replace("seatsMax = 4", "seatsMax = 4, format = 1"));

        assertEquals(List.of(bundle), start(false));

        assertEquals(first, VersionFile.versionOf(bundle));
        assertTrue(warnings.get(warnings.size() - 1).endsWith("the server keeps its version"), warnings::toString);
    }

    private List<Path> start(final boolean isNew)
    {
        served = new ServedProject(Project.of(root, bundle.getParent(), true), warnings::add);
        return served.build("", List.of(), isNew);
    }

    private List<String> parts()
    {
        return ZipFiles.checksums(bundle).keySet().stream().filter((it) -> it.startsWith("muster/")).sorted().toList();
    }

    private void writeJar(final String levels)
    {
        final Map<String, byte[]> files = new HashMap<>(classes);
        files.put(LEVELS, levels.getBytes(UTF_8));
        ZipFiles.write(jar, files);
    }

    private static void write(final Path file, final String text) throws IOException
    {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}

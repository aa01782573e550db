package io.muster.console.create;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.version.VersionFile;
import io.muster.node.version.ZipFiles;
import io.muster.server.project.JarGameNames;
import io.muster.server.project.Project;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ProjectTest
{
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = { "config/shop.json", "web/public/_headers" })
    void shouldRefuseAFileThatIsNotUtf8(final String path) throws IOException
    {
        final Path root = folder.resolve("my-game");
        assertEquals(0, new CommandLine(new NewCommand()).execute(root.toString(), "--bytes"));
        Files.writeString(Files.createDirectories(root.resolve("web/public")).resolve("index.html"), "page");
        Files.createDirectories(root.resolve("config"));
        Files.writeString(root.resolve(path), "{}", UTF_16);
        final Project project = Project.of(root, folder.resolve("build"), true);

        final String message =
            assertThrows(CodedException.class, () -> project.build("", project.bundle())).getMessage();

        assertEquals("M1300 " + root.resolve(path) + ":1: the text is not UTF-8; save the file as UTF-8", message);
    }

    @Test
    void shouldRefuseRulesOfAPageInAJarThatAreNotUtf8()
    {
        final Path jar = folder.resolve("game.jar");
        ZipFiles.write(jar, Map.of("muster/page/_headers", "/*\n  X-Frame-Options: DENY\n".getBytes(UTF_16)));
        final Project project = Project.of(jar, folder.resolve("build"), true);

        assertEquals("M1300 muster/page/_headers:1: the text is not UTF-8; save the file as UTF-8",
            assertThrows(CodedException.class, () -> project.build("", project.bundle())).getMessage());
    }

    @Test
    void shouldBuildTheSameVersionAgainAndNoFileFromOutsideThePage() throws IOException
    {
        final Path root = folder.resolve("my-game");
        assertEquals(0, new CommandLine(new NewCommand()).execute(root.toString(), "--bytes"));
        final Path page = Files.createDirectories(root.resolve("web/public"));
        Files.writeString(page.resolve("index.html"), "first");
        Files.writeString(Files.createDirectories(root.resolve("config")).resolve("shop.JSON"), "\uFEFF{}\r\n");
        final Project project = Project.of(root, folder.resolve("build"), true);

        final long version = VersionFile.versionOf(project.build("", project.bundle()));

        assertEquals(List.of("my-game"), JarGameNames.of(project.jars().get(0)));
        final Map<String, byte[]> files = ZipFiles.read(project.bundle(), (path) -> path.startsWith("muster/"), 99);
        assertEquals(List.of("muster/config/shop.json", "muster/page/index.html"), List.copyOf(files.keySet()));
        assertArrayEquals("{}\n".getBytes(StandardCharsets.UTF_8), files.get("muster/config/shop.json"));
        assertEquals(version,
            VersionFile.versionOf(Project.of(root, folder.resolve("other"), true).build("", folder.resolve("v.jar"))));

        Files.createSymbolicLink(page.resolve("leak"), root.resolve("pom.xml"));
        assertEquals(ErrorCode.VERSION_INVALID,
            assertThrows(CodedException.class, () -> project.build("", project.bundle())).error());
        assertEquals(version, VersionFile.versionOf(project.bundle()));
    }

    @Test
    void shouldCopyTheDungeonIntoThePackageOfTheProject() throws IOException
    {
        final Path root = folder.resolve("deep-down");
        final String image = "src/main/resources/maps/tiles.png";

        assertEquals(0, new CommandLine(new NewCommand()).execute(root.toString(), "--template", "dungeon"));

        assertTrue(Files.readString(root.resolve("src/main/java/games/deepdown/Town.java"))
            .startsWith("package games.deepdown;\n\nimport games.deepdown.Camp.Gear;"));
        assertTrue(Files.readString(root.resolve("README.md")).startsWith("# deep-down"));
        assertEquals(2, Files.readString(root.resolve("pom.xml")).split("<artifactId>dyn4j<").length);
        assertEquals(-1, Files.mismatch(
            Path.of(System.getProperty("muster.root"), "templates/dungeon", image), root.resolve(image)));
    }

    @Test
    void shouldAddAndUpdateAClientForGodot() throws IOException
    {
        final Path root = folder.resolve("metal");
        assertEquals(0, new CommandLine(new NewCommand()).execute(root.toString(), "--client", "godot"));
        final Path client = Files.writeString(root.resolve("godot/addons/muster/client.gd"), "of an earlier release");

        new ProjectUpdate(root, new MusterFiles(MusterFiles.homeOfThisProcess())).run();

        assertTrue(Files.readString(client).startsWith("class_name MusterClient"));
        assertTrue(Files.readString(root.resolve("godot/shop.gd")).matches("(?s).*/metal.gd.*MMenuService.*"));
    }

    @Test
    void shouldCreateNothingForAClientThatCannotPlayTheGame()
    {
        final Path root = folder.resolve("my-game");
        final CommandLine command = new CommandLine(new NewCommand()).setErr(new PrintWriter(new StringWriter()));

        assertEquals(2, command.execute(root.toString(), "--client", "unreal"));
        assertEquals(2, command.execute(root.toString(), "--client", "godot", "--bytes"));
        assertEquals(2, command.execute(root.toString(), "--client", "godot", "--template", "dungeon"));
        assertFalse(Files.exists(root));
    }

    @Test
    void shouldCreateNothingForAnUnknownTemplateOrForTwo()
    {
        final Path root = folder.resolve("my-game");
        final StringWriter errors = new StringWriter();

        assertEquals(2, new CommandLine(new NewCommand()).setErr(new PrintWriter(errors))
            .execute(root.toString(), "--template", "../docs"));
        assertEquals(2, new CommandLine(new NewCommand()).setErr(new PrintWriter(errors))
            .execute(root.toString(), "--template", "dungeon", "--bytes"));

        assertTrue(errors.toString().contains("templates are coins, dungeon, kotlin, godot-server, not ../docs"),
            errors::toString);
        assertFalse(Files.exists(root));
    }

    @Test
    void shouldUseJarsInPlaceAndRejectAnythingElse() throws IOException
    {
        assertThrows(CodedException.class, () -> Project.of(folder, folder, true));
        assertThrows(CodedException.class, () -> Project.of(folder.resolve("missing.jar"), folder, true));
        final Path jar = Files.createFile(folder.resolve("game.jar"));

        assertEquals(List.of(jar), Project.of(folder, folder, true).jars());
        assertEquals(List.of(jar), Project.of(jar, folder, true).jars());
        assertEquals(Optional.of(""), Project.of(folder, folder, true).queues());
    }
}

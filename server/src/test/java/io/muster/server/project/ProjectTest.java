package io.muster.server.project;

import io.muster.console.command.JarGameNames;
import io.muster.console.create.NewCommand;
import io.muster.node.error.CodedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class ProjectTest
{
    @TempDir
    private Path folder;

    @Test
    void shouldBuildACopyThatHasNoFileFromOutsideThePage() throws IOException
    {
        final Path root = folder.resolve("my-game");
        assertEquals(0, new CommandLine(new NewCommand()).execute(root.toString(), "--bytes"));
        final Path page = Files.createDirectories(root.resolve("web/public"));
        Files.writeString(page.resolve("index.html"), "first");
        Files.createSymbolicLink(page.resolve("leak"), root.resolve("pom.xml"));
        final Project project = Project.of(root, folder.resolve("build"), true);
        final Path copy = project.page().orElseThrow();

        project.build("ws://a/");
        Files.writeString(page.resolve("index.html"), "the second");

        assertEquals(List.of("my-game"), JarGameNames.of(project.jars().get(0)));
        assertEquals(List.of("index.html"), List.of(copy.toFile().list()));
        assertEquals("first", Files.readString(copy.resolve("index.html")));
        project.build("ws://a/");
        assertEquals("the second", Files.readString(copy.resolve("index.html")));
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

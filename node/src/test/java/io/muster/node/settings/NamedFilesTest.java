package io.muster.node.settings;

import io.muster.node.text.JarList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;

class NamedFilesTest
{
    @Test
    void shouldFindAFileBesideTheSettingsThatNameIt(@TempDir final Path folder) throws IOException
    {
        final Path inner = Files.createDirectories(folder.resolve("Acme, Inc"));
        final Path text = Files.createFile(folder.resolve("a.txt"));
        final Path jar = Files.createFile(inner.resolve("b.jar"));
        Files.createFile(folder.resolve("pom.xml"));
        Files.writeString(inner.resolve("more.json"), "{\"$schema\": \"a\", \"jars\": [\"b.jar\", \"c.jar\"]}");
        final Path file = Files.writeString(folder.resolve("muster.conf"),
            "include \"Acme, Inc/more.json\"\ntext = a.txt\nname = a\njoined = ${name}\".txt\"\nboth = pom.xml");

        final Settings settings = Settings.of(null, Map.of("typed", "a.txt")).over(file).part(Map.of(), Map.of());

        assertEquals(text.toString(), settings.file("text", "", ""));
        assertEquals(text.toString(), settings.file("joined", "", ""));
        assertEquals(List.of(jar, Path.of("c.jar")), JarList.of(settings.jars("jars", "")));
        assertEquals("pom.xml", settings.file("both", "", ""), "the working directory takes precedence");
        assertEquals("a.txt", settings.file("typed", "", ""));
    }
}

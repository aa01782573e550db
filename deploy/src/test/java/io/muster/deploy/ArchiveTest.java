package io.muster.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.node.NodeProgram;
import io.muster.node.key.Encryption;
import io.muster.node.key.KeyFile;
import io.muster.node.status.AccessToken;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ArchiveTest
{
    @TempDir
    private Path folder;

    @Test
    void shouldRunTheCommandsOfOperatorsWithoutABuild() throws IOException
    {
        final Path link = Files.createSymbolicLink(folder.resolve("link"), Archive.ROOT.resolve("muster"));

        final String help = Execution.of(link.toString(), "--help").requireSuccess();
        Files.delete(link);

        List.of("leave", "admin", "backup", "replay")
            .forEach((command) -> assertTrue(help.contains("\n  " + command + " "), help));
    }

    @Test
    void shouldListExactlyItsJarsInTheBillOfMaterials() throws Exception
    {
        Execution.assumeInstalled("openssl");
        final Map<String, String> listed = new TreeMap<>();
        for (final JsonNode component : new ObjectMapper().readTree(Archive.text("sbom.cdx.json")).get("components"))
        {
            component.get("hashes").valueStream().filter((hash) -> hash.get("alg").asText().equals("SHA-256"))
                .forEach((hash) -> listed.put(hash.get("content").asText(), component.get("name").asText()));
        }
        final Map<String, String> packed = new TreeMap<>();
        try (Stream<Path> files = Files.list(Archive.ROOT.resolve("lib")))
        {
            for (final Path jar : files.filter((file) -> file.toString().endsWith(".jar")).toList())
            {
                // Without the optimizing compiler, the JDK takes many times as long.
                final String hash = Execution.of("openssl", "sha256", "-r", jar.toString()).requireSuccess();
                packed.put(hash.split(" ")[0], NodeProgram.artifacts(jar.toString()).first());
            }
        }

        assertEquals(listed, packed);
        assertTrue(packed.containsValue("aeron-cluster"));
        assertFalse(packed.containsValue("junit-jupiter"));
    }

    @Test
    void shouldCreateAProjectThatHasTheGameApiWithSourcesAndJavadoc() throws IOException
    {
        final Path project = folder.resolve("my-game");

        Execution.of(Archive.path("muster"), "new", project.toString()).requireSuccess();

        assertTrue(Files.isExecutable(project.resolve("mvnw")));
        final File[] folders = project.resolve("lib/io/muster/muster-game-api").toFile().listFiles();
        for (final Map.Entry<String, String> kind :
            Map.of(".jar", "class", "-sources.jar", "java", "-javadoc.jar", "html").entrySet())
        {
            try (ZipFile jar =
                new ZipFile(new File(folders[0], "muster-game-api-" + folders[0].getName() + kind.getKey())))
            {
                assertNotNull(jar.getEntry("io/muster/game/Stage." + kind.getValue()), kind.getKey());
            }
        }
    }

    @Test
    void shouldHaveNoDeadLinkInItsPages() throws IOException
    {
        final List<String> dead = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Archive.ROOT))
        {
            for (final Path page : files.filter((file) -> file.toString().endsWith(".md")).toList())
            {
                Pattern.compile("]\\(([^)#:]+)[)#]").matcher(Files.readString(page)).results()
                    .map((link) -> link.group(1)).filter((link) -> !Files.exists(page.resolveSibling(link)))
                    .forEach((link) -> dead.add(Archive.ROOT.relativize(page) + ": " + link));
            }
        }

        assertEquals(List.of(), dead);
    }

    @Test
    void shouldCreateSecretsOnlyOnce() throws IOException
    {
        Execution.assumeInstalled("openssl");
        final Path file = folder.resolve("status.token");
        Execution.of(Archive.path("muster-secrets"), folder.toString()).requireSuccess();
        final String token = AccessToken.read("token", file).value();

        Execution.of(Archive.path("muster-secrets"), folder.toString()).requireSuccess();

        assertEquals(token, AccessToken.read("token", file).value());
        assertNotEquals(token, AccessToken.read("token", folder.resolve("admin.token")).value());
        assertEquals(Encryption.REQUIRE, KeyFile.read("key", folder.resolve("cluster.key")).encryption());
        Execution.of(Archive.path("muster-secrets"), file.toString()).requireFailure(3, "M0202");
    }
}

package io.muster.server.project;

import io.muster.node.error.CodedException;
import io.muster.node.version.ZipFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** The project's {@code gradlew} only writes the list, and has the line ends of Windows. */
class GradleBuildTest
{
    private static final String LIST = "META-INF/services/library.Plugin";

    @TempDir
    private Path top;

    @Test
    void shouldJoinAModuleWithItsLibrariesAndWatchTheOtherModules() throws IOException
    {
        final Path game = Files.createDirectories(top.resolve("game"));
        Files.createFile(top.resolve("settings.gradle"));
        Files.writeString(top.resolve("gradlew"), """
            #!/bin/sh
            top="$(dirname "$0")"
            for jar in own library agrona-2.4.1; do echo "jar $top/$jar.jar"; done > work/gradle-files.txt
            echo "module $top/shared" >> work/gradle-files.txt
            """.replace("\n", "\r\n"));
        ZipFiles.write(top.resolve("own.jar"), Map.of("same", bytes("own"), LIST, bytes("a")));
        ZipFiles.write(top.resolve("library.jar"),
            Map.of("same", bytes("library"), LIST, bytes("b"), "META-INF/A.SF", bytes("")));
        ZipFiles.write(top.resolve("agrona-2.4.1.jar"), Map.of("org/agrona/A.class", bytes("")));
        final GradleBuild build = new GradleBuild(game, game.resolve("work"));

        final Map<String, byte[]> files = JoinedJar.filesOf(build.run());

        assertEquals(Set.of("same", LIST, "META-INF/MANIFEST.MF"), files.keySet());
        assertEquals("own", new String(files.get("same"), UTF_8));
        assertEquals("a\nb\n", new String(files.get(LIST), UTF_8));
        final String before = build.fingerprint();
        Files.createFile(Files.createDirectories(top.resolve("shared/src/main")).resolve("Rule.kt"));
        assertNotEquals(before, build.fingerprint());

        Files.writeString(top.resolve("gradlew"), "exit 1");
        assertThrows(CodedException.class, build::run);
    }

    private static byte[] bytes(final String text)
    {
        return text.getBytes(UTF_8);
    }
}

package io.muster.failover.operate;

import io.muster.node.error.CodedException;
import io.muster.node.version.ZipFiles;
import io.muster.server.project.Project;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A game in one module of a larger build, with the real Gradle of {@code MUSTER_TEST_GRADLE}. */
@Tag("packages")
@Tag("clusterless")
class GradleModulesIT
{
    private static final String GRADLE = System.getenv("MUSTER_TEST_GRADLE");

    @TempDir
    private Path top;

    @Test
    void shouldWatchAndBundleAnotherModuleAndAnIncludedBuild() throws IOException
    {
        Assumptions.assumeTrue(GRADLE != null, "MUSTER_TEST_GRADLE is not set");
        write("gradlew", "exec '" + GRADLE + "' --no-daemon \"$@\"");
        write("settings.gradle", "include 'game', 'core'; includeBuild 'maps'");
        write("game/build.gradle",
            "plugins { id 'java' }\ndependencies { implementation project(':core'), 'studio:maps' }");
        write("core/build.gradle", "plugins { id 'java' }");
        write("maps/settings.gradle", "");
        write("maps/build.gradle", "plugins { id 'java' }\ngroup = 'studio'");
        write("core/src/main/java/Core.java", "class Core {");
        final Path work = top.resolve("work");
        final Project project = Project.of(top.resolve("game"), work, false);
        assertThrows(CodedException.class, () -> project.build("", project.bundle()));

        for (final String file : List.of("core/src/main/java/Core.java", "maps/src/main/java/Maps.java"))
        {
            final String before = project.fingerprint();
            write(file, "class " + file.replaceAll(".*/|\\.java", "") + " { }");
            assertNotEquals(before, project.fingerprint(), file);
        }

        assertTrue(ZipFiles.checksums(project.build("", project.bundle())).keySet()
            .containsAll(List.of("Core.class", "Maps.class")));
    }

    private void write(final String path, final String text) throws IOException
    {
        Files.createDirectories(top.resolve(path).getParent());
        Files.writeString(top.resolve(path), text);
    }
}

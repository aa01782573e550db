package io.muster.console;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;

import static org.junit.jupiter.api.Assertions.assertEquals;

class BuildStampTest
{
    @TempDir
    private Path root;

    @ParameterizedTest
    @CsvSource({ "pom.xml, false", "node/src/main/java/io/muster/B.java, false", "node/src/test/java/T.java, true",
        "node/target/x, true", "my-game/src/main/java/games/G.java, true" })
    void shouldNoticeOnlyTheSourcesOfMuster(final String changed, final boolean isCurrent) throws IOException
    {
        create("node/src/main/java/io/muster/A.java", 1_000);
        create("console/target/muster.stamp", 2_000);
        create(changed, 3_000);

        assertEquals(isCurrent, BuildStamp.isCurrent(root.toFile()));
    }

    private void create(final String path, final long timeMs) throws IOException
    {
        Files.createDirectories(root.resolve(path).getParent());
        Files.setLastModifiedTime(Files.createFile(root.resolve(path)), FileTime.fromMillis(timeMs));
    }
}

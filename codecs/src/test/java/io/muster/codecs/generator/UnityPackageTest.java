package io.muster.codecs.generator;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Unity ignores a file of a package from git unless the file has a .meta file with an id. It never reads folders whose
 * names end in a tilde. With {@code -Dprotocol.rewrite=true} this test writes the missing files.
 */
class UnityPackageTest
{
    private static final Path PACKAGE = Path.of("..", "client", "csharp");
    private static final String META = ".meta";

    @Test
    void shouldHaveAnIdForEachFileAndFolder() throws IOException
    {
        final List<Path> assets = files().stream().filter((it) -> !it.toString().endsWith(META)).toList();
        for (final Path asset : assets)
        {
            final Path meta = Path.of(asset + META);
            if (Boolean.getBoolean("protocol.rewrite") && !Files.exists(meta))
            {
                final UUID id = UUID.nameUUIDFromBytes(asset.toString().getBytes(StandardCharsets.UTF_8));
                Files.writeString(meta, "fileFormatVersion: 2\nguid: " + id.toString().replace("-", "") + "\n" +
                    (Files.isDirectory(asset) ? "folderAsset: yes\n" : ""));
            }
        }

        assertEquals(assets.stream().map((it) -> it + META).sorted().toList(),
            files().stream().map(Path::toString).filter((it) -> it.endsWith(META)).sorted().toList());
    }

    private static List<Path> files() throws IOException
    {
        try (Stream<Path> all = Files.walk(PACKAGE))
        {
            return all.skip(1).filter((it) -> !it.toString().contains("~")).toList();
        }
    }
}

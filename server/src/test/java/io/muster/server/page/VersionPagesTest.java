package io.muster.server.page;

import io.muster.codecs.Keyword;
import io.muster.codecs.VersionListedDecoder;
import io.muster.codecs.VersionListedEncoder;
import io.muster.codecs.VersionState;
import io.muster.node.version.VersionFile;
import io.muster.operations.cluster.Bundle;
import io.muster.session.version.PublicFiles;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

class VersionPagesTest
{
    private static final String MISSING = "404 There is no such file.\n";

    private final PublicFiles versions = new PublicFiles(null);

    @TempDir
    private Path folder;

    @Test
    void shouldGiveARemovedFileOnlyToARunningPage() throws IOException
    {
        deploy("aaaaaaaaaaaa", "main-1.js");
        deploy("bbbbbbbbbbbb", "main-2.js");

        try (PageVisitor visitor = new PageVisitor(folder, versions))
        {
            assertEquals("200 main-2.js", visitor.get("/main-2.js"));
            assertEquals("200 main-1.js", visitor.get("/main-1.js", "Referer", "http://localhost/"));
            assertEquals("200 main-1.js", visitor.get("/main-1.js", "Sec-Fetch-Site", "same-origin"));
            assertEquals(MISSING, visitor.get("/main-1.js"));
            assertEquals(
                MISSING, visitor.get("/main-1.js", "Referer", "http://localhost/", "Service-Worker", "script"));
        }
    }

    private void deploy(final String name, final String file) throws IOException
    {
        final Path bundle = Files.createDirectories(folder.resolve(VersionFile.FOLDER))
            .resolve(VersionFile.bundleOf(Keyword.of(name)).name());
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(bundle)))
        {
            zip.putNextEntry(new ZipEntry(Bundle.PAGE + file));
            zip.write(file.getBytes(UTF_8));
        }
        final ExpandableArrayBuffer event = new ExpandableArrayBuffer();
        new VersionListedEncoder().wrap(event, 0).version(Keyword.of(name)).state(VersionState.CURRENT);
        versions.on(new VersionListedDecoder()
            .wrap(event, 0, VersionListedDecoder.BLOCK_LENGTH, VersionListedDecoder.SCHEMA_VERSION));
    }
}

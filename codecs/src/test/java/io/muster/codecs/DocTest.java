package io.muster.codecs;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Compares the protocol page with the schemas. */
class DocTest
{
    private static final Path PRELUDE = Path.of("src/test/resources/protocol-prelude.md");
    private static final Path PAGE = SchemaFile.ROOT.resolve("docs/protocol.md");
    private static final String REWRITE = "./mvnw -q -pl codecs test -Dtest=DocTest -Dprotocol.rewrite=true";

    @Test
    void shouldMatchTheProtocolPageWithTheSchemas() throws IOException
    {
        final String expected = ProtocolPage.of(Files.readString(PRELUDE));
        if (Boolean.getBoolean("protocol.rewrite"))
        {
            Files.writeString(PAGE, expected);
        }
        assertTrue(Files.exists(PAGE) && Files.readString(PAGE).equals(expected),
            "docs/protocol.md differs from the schemas and its prelude; this command rewrites it: " + REWRITE);
    }
}

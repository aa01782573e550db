package io.muster.codecs;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Compares the protocol page with the schemas. */
class DocTest
{
    private static final Path PRELUDE = Path.of("src/test/resources/protocol-prelude.md");
    private static final Path PAGE = SchemaFile.ROOT.resolve("docs/reference/protocol.md");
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
            "docs/reference/protocol.md differs from the schemas and its prelude; this command rewrites it: " +
            REWRITE);
    }

    @Test
    void shouldPrintNoMissingValueAsNull() throws IOException
    {
        final String page = ProtocolPage.of(Files.readString(PRELUDE));

        assertEquals(List.of(), page.lines().filter((line) -> line.matches(".*\\bnull\\b.*")).toList());
    }

    @Test
    void shouldListAMessageUnderItsFirstSenderAndReceiver()
    {
        assertEquals("Between session nodes and the master", ProtocolPage.heading("master", "session,match"));
        assertEquals("Between players and session nodes", ProtocolPage.heading("session,master", "player"));
        assertEquals("Internal to match nodes", ProtocolPage.heading("match", "match"));
    }

    @Test
    void shouldRejectASenderWithoutAName()
    {
        assertThrows(IllegalArgumentException.class, () -> ProtocolPage.heading("stranger", "master"));
    }
}

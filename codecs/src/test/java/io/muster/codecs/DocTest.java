package io.muster.codecs;

import io.muster.codecs.generator.ClientRules;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Compares the protocol page with the schemas. */
class DocTest
{
    private static final Path PRELUDE = Path.of("src/test/resources/protocol-prelude.md");
    private static final String REWRITE = "./mvnw -q -pl codecs test -Dtest=DocTest -Dprotocol.rewrite=true";

    @Test
    void shouldMatchTheProtocolPageWithTheSchemas() throws Exception
    {
        final String name = "docs/reference/protocol.md";
        final String expected = ProtocolPage.of(Files.readString(PRELUDE));
        final Path page = SchemaFile.ROOT.resolve(name);
        if (Boolean.getBoolean("protocol.rewrite"))
        {
            Files.writeString(page, expected);
        }
        assertTrue(Files.exists(page) && Files.readString(page).equals(expected),
            name + " differs from the schemas and its prelude; this command rewrites it: " + REWRITE);
    }

    @Test
    void shouldPrintNoMissingValueAsNull() throws Exception
    {
        final String page = ProtocolPage.of(Files.readString(PRELUDE));

        assertEquals(List.of(), page.lines().filter((line) -> line.matches(".*\\bnull\\b.*")).toList());
    }

    @Test
    void shouldExplainEachRuleClassAndMark() throws IOException
    {
        assertEquals(
            Stream.of(ClientRules.RETRIES, ClientRules.CLASSES, ClientRules.MARKS).flatMap(List::stream).toList(),
            Files.readAllLines(PRELUDE.resolveSibling("protocol-rules.md")).stream()
            .filter((line) -> line.startsWith("| `")).map((line) -> line.split("`")[1]).toList());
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

package io.muster.failover.conversation;

import io.muster.client.Player;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

/** The guide to writing a client grows with the SDKs and the conversations. */
class ClientGuideTest
{
    private static final Path GUIDE = RunnerReport.ROOT.resolve("docs/clients/write-a-client.md");
    private static final Path CONVERSATIONS = RunnerReport.ROOT.resolve("client/conversations");

    /** A heading may have the plural: "Parties" for {@code party}. */
    @Test
    void shouldHaveASectionForEachFacet() throws IOException
    {
        assertInGuide(Stream.of(Player.class.getMethods())
            .filter((it) -> it.getReturnType().getSimpleName().startsWith("Player") && !it.getReturnType().isEnum())
            .map((it) -> "\n### " + it.getName().replaceFirst("y$", "")));
    }

    @Test
    void shouldLinkEachFileOfConversations() throws IOException
    {
        try (Stream<Path> files = Files.list(CONVERSATIONS))
        {
            assertInGuide(files.map((it) -> "client/conversations/" + it.getFileName()));
        }
    }

    @Test
    void shouldExplainEachFeatureOfADriver() throws IOException
    {
        assertInGuide(Files.readAllLines(CONVERSATIONS.resolve("common.txt")).stream()
            .filter((it) -> it.startsWith("feature ")).map((it) -> it.replace("feature ", "`") + "`"));
    }

    private static void assertInGuide(final Stream<String> parts) throws IOException
    {
        final String guide = Files.readString(GUIDE).toLowerCase(Locale.ROOT);
        final List<String> all = parts.map((it) -> it.toLowerCase(Locale.ROOT)).toList();

        assertFalse(all.isEmpty());
        assertEquals(List.of(), all.stream().filter((it) -> !guide.contains(it)).toList(), GUIDE + " lacks these");
    }
}

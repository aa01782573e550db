package io.muster.client;

import io.muster.client.state.Identity;
import io.muster.codecs.LoginAccountDecoder;
import io.muster.codecs.LoginDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.ResumeDecoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Continues the identities that each release has stored. The fake nodes know no such key, so a login follows it. */
class ReleasedStorageTest
{
    @AutoClose
    private final PlayerFixture fixture = new PlayerFixture();

    @ParameterizedTest
    @ValueSource(strings = { "25af58f2", "93ca4c75", "92ab0af9" })
    void shouldContinueAVisitor(final String release) throws IOException
    {
        final String stored = recorded(release, 0);
        final String[] words = stored.split(" ");
        final Player player = fixture.client.player(Identity.parse(stored), fixture.listener);

        player.login(words[3]);
        fixture.await(() -> player.userId() != 0);

        assertSent(ResumeDecoder.TEMPLATE_ID, words[2]);
        assertEquals(HexFormat.fromHexDigitsToLong(words[1]), new LoginDecoder().wrapAndApplyHeader(
            fixture.servers.lastFrames.get(LoginDecoder.TEMPLATE_ID), 0, new MessageHeaderDecoder()).clientId());
    }

    @ParameterizedTest
    @ValueSource(strings = { "25af58f2", "93ca4c75", "92ab0af9" })
    void shouldContinueAnAccount(final String release) throws IOException
    {
        final String stored = recorded(release, 1);
        final String[] words = stored.split(" ");
        final Player player = fixture.client.player(Identity.parse(stored), fixture.listener);

        assertTrue(player.account().resume());
        fixture.await(() -> player.userId() != 0);

        assertSent(ResumeDecoder.TEMPLATE_ID, words[5]);
        assertSent(LoginAccountDecoder.TEMPLATE_ID, words[2]);
    }

    private static String recorded(final String release, final int line) throws IOException
    {
        return Files.readAllLines(Path.of("releases", release, "storage-java.txt")).get(line);
    }

    private void assertSent(final int templateId, final String secret)
    {
        final UnsafeBuffer frame = fixture.servers.lastFrames.get(templateId);
        final String sent = HexFormat.of().formatHex(frame.byteArray());

        assertTrue(sent.endsWith(secret), sent);
    }
}

package io.muster.client;

import io.muster.client.state.Identity;
import io.muster.codecs.LoginDecoder;
import io.muster.codecs.ResumeDecoder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** An application that stores the identity of its player, and starts again. */
class IdentityTest
{
    private final PlayerFixture fixture = new PlayerFixture();

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldContinueAsTheSameUserWithItsSeatAfterARestart()
    {
        assertNull(fixture.client.identity(fixture.player));
        fixture.joinArena();
        final String stored = fixture.client.identity(fixture.player).text();
        final long instanceId = fixture.player.instanceId();
        fixture.player.close();

        final Player restarted = restart(stored);

        assertEquals(fixture.player.userId(), restarted.userId());
        assertEquals(instanceId, restarted.instanceId());
        assertEquals(1, received(ResumeDecoder.TEMPLATE_ID));
        assertEquals(1, fixture.servers.users.size());
    }

    @Test
    void shouldLogInAsTheSameGuestWhenTheStoredKeyHasExpired()
    {
        fixture.login();
        final String stored = fixture.client.identity(fixture.player).text();
        fixture.player.close();
        fixture.servers.expireKey = true;

        final Player restarted = restart(stored);

        assertEquals(fixture.player.userId(), restarted.userId());
        assertEquals(2, received(LoginDecoder.TEMPLATE_ID));
    }

    private int received(final int templateId)
    {
        return fixture.first.received(templateId) + fixture.second.received(templateId);
    }

    private Player restart(final String stored)
    {
        final Player restarted = fixture.client.player(Identity.parse(stored), fixture.listener);
        restarted.login("ada");
        fixture.await(() -> restarted.state() == PlayerState.ATTACHED && restarted.userId() != 0);
        return restarted;
    }

    @Test
    void shouldStoreNamesWithSpacesAndPrintNoSecrets()
    {
        final Identity identity = new Identity("Ada  \u00C5sa", -7, "00ff");

        assertEquals(identity, Identity.parse(identity.text()));
        assertEquals(new Identity("Ada", 1, ""), Identity.parse(new Identity("Ada", 1, "").text()));
        assertFalse(identity.toString().contains("00ff"));
        assertFalse(identity.toString().contains("-7"));
    }

    @ParameterizedTest
    @ValueSource(strings = { "", "muster-1", "muster-2 0000000000000001 00 Ada", "muster-1 x 00 Ada",
        "muster-1 0000000000000001 0 Ada" })
    void shouldRejectOtherTexts(final String text)
    {
        assertThrows(IllegalArgumentException.class, () -> Identity.parse(text));
    }
}

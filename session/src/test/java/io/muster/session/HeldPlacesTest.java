package io.muster.session;

import io.muster.codecs.AccountAcceptedDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.WelcomeDecoder;
import io.muster.session.key.UserKeys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.List;

/** A session node with three places, and so without a reserve for players with a key. */
class HeldPlacesTest
{
    private final SessionFixture fixture =
        new SessionFixture("session.connectionsMax", "3", "session.addressConnectionsMax", "3");

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldHoldThePlaceOfASeatedPlayerUntilItReturns()
    {
        fixture.loggedIn(500);
        final RawPlayer unseated = fixture.loggedIn(501);
        drop(fixture.seated(502, 9));
        expectNewcomerRefused();

        final byte[] key = new UserKeys(List.of(SessionFixture.SECRET), 1_000).sign(502, 1, 2, Long.MAX_VALUE);
        final RawPlayer returning = fixture.connect().sendMessage(PlayerFrameEncoder.resume(0, key));
        fixture.master.entered(fixture.awaitUserEnter().connectionId(), 502, 0, 0);
        fixture.expectMessage(returning, WelcomeDecoder.TEMPLATE_ID);

        drop(unseated);
        fixture.loggedIn(503);
    }

    @Test
    void shouldFreeThePlacesOfPlayersThatStayAway()
    {
        List.of(fixture.seated(500, 9), fixture.seated(501, 9), fixture.seated(502, 9)).forEach(this::drop);
        expectNewcomerRefused();

        fixture.advance(30_000);
        fixture.loggedIn(503);
    }

    @Test
    void shouldHoldNoPlaceOnANodeWithRoom()
    {
        for (int userId = 500; userId < 504; userId++)
        {
            drop(fixture.seated(userId, 9));
            fixture.backend.packets.clear();
        }
    }

    @Test
    void shouldGiveTheHeldPlaceOfAnAccountToItsSecondDevice()
    {
        fixture.loggedIn(500);
        fixture.loggedIn(501);
        final ScriptedWorld world = new ScriptedWorld(fixture);
        world.slots(41);
        final RawPlayer first = logInAccount(world);
        fixture.master.seated(502, 0, 1, 9);
        fixture.packet();
        drop(first);
        expectNewcomerRefused();

        logInAccount(world);
    }

    private RawPlayer logInAccount(final ScriptedWorld world)
    {
        fixture.backend.packets.clear();
        final RawPlayer player = fixture.connect().sendMessage(ScriptedWorld.loginAccount(1, 0, "Ada", "long enough"));
        world.authenticated(world.awaitAuthenticate().connectionId(), 1, RefusalCode.NONE);
        world.entered(fixture.awaitUserEnter().connectionId(), 502);
        fixture.expectMessage(player, AccountAcceptedDecoder.TEMPLATE_ID);
        fixture.expectMessage(player, WelcomeDecoder.TEMPLATE_ID);
        return player;
    }

    private void drop(final RawPlayer player)
    {
        final long connections = fixture.count("connections");
        fixture.backend.commands.clear();
        player.close();
        fixture.command();
        fixture.await(() -> fixture.count("connections") < connections);
        fixture.backend.commands.clear();
    }

    private void expectNewcomerRefused()
    {
        final long connections = fixture.count("connections");
        fixture.expectClosing(
            fixture.connect().sendMessage(PlayerFrameEncoder.login(7, "ada")), RefusalCode.CONNECTIONS_FULL);
        fixture.advance(1_001); // The refused connection lingers.
        fixture.await(() -> fixture.count("connections") == connections);
    }
}

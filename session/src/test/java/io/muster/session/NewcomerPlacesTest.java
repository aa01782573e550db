package io.muster.session;

import io.muster.codecs.AuthenticateDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CredentialKind;
import io.muster.codecs.LoginAccountEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.UserEnterDecoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A session node with 90 places for new users, and three connections for each address. */
class NewcomerPlacesTest
{
    private static final int ADDRESS_CONNECTIONS = 3;

    private final SessionFixture fixture =
        new SessionFixture("session.connectionsMax", "100", "session.addressConnectionsMax", "" + ADDRESS_CONNECTIONS);

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldCloseALoginWithoutAPlaceAndNotCountIt()
    {
        for (int i = 0; i <= ADDRESS_CONNECTIONS; i++)
        {
            final RawPlayer player = fixture.connect().sendMessage(PlayerFrameEncoder.login(7, "ada"));
            final UserEnterDecoder enter = fixture.awaitUserEnter();
            assertEquals(90, enter.places());

            fixture.master.refusedUser(enter.connectionId(), RefusalCode.CONNECTIONS_FULL);
            fixture.expectClosing(player, RefusalCode.CONNECTIONS_FULL);
            drop(player);
        }
    }

    @Test
    void shouldGiveHalfOfThePlacesToAnAddressThatAbandonsItsUsers()
    {
        for (int i = 0; i < ADDRESS_CONNECTIONS; i++)
        {
            drop(fixture.loggedIn(500 + i));
        }
        assertEquals(45, placesOfNextLogin());

        fixture.advance(20_000);
        assertEquals(90, placesOfNextLogin());
    }

    @Test
    void shouldNotCountALoginThatALogoutFollows()
    {
        for (int i = 0; i < ADDRESS_CONNECTIONS; i++)
        {
            final RawPlayer player = fixture.connect();
            fixture.master.left(fixture.logIn(player, 500 + i), 500 + i);
            fixture.expectClosing(player, RefusalCode.LOGGED_OUT);
            drop(player);
        }
        assertEquals(90, placesOfNextLogin());
    }

    @Test
    void shouldLetAnAccountReachTheMasterWhileNewcomersWaitForItsReply()
    {
        try (SessionFixture full = new SessionFixture(
            "session.connectionsMax", "4", "session.addressConnectionsMax", "4", "session.keyConnections", "3"))
        {
            full.connect().sendMessage(PlayerFrameEncoder.login(7, "bob"));
            full.awaitUserEnter();
            final ScriptedWorld world = new ScriptedWorld(full);
            world.slots(41);

            full.connect().sendMessage(ScriptedWorld.loginAccount(1, 0, "Ada", "long enough"));
            world.authenticated(world.awaitAuthenticate().connectionId(), 1, RefusalCode.NONE);

            assertEquals(1, full.awaitUserEnter().places());
        }
    }

    @Test
    void shouldLetAnAccountReachTheMasterFromAFullNodeButCreateNoGuest()
    {
        try (SessionFixture full = new SessionFixture(
            "session.connectionsMax", "4", "session.addressConnectionsMax", "4", "session.keyConnections", "3"))
        {
            full.loggedIn(500);
            final ScriptedWorld world = new ScriptedWorld(full);
            world.slots(41);
            final byte[] login = ScriptedWorld.loginAccount(1, 0, "Ada", "sixteen bytes of secret");
            new LoginAccountEncoder().wrap(new UnsafeBuffer(login), MessageHeaderEncoder.ENCODED_LENGTH)
                .kind(CredentialKind.DEVICE);

            final RawPlayer guest = full.connect().sendMessage(login);
            final AuthenticateDecoder ofGuest = world.awaitAuthenticate();
            assertEquals(BooleanType.FALSE, ofGuest.mayCreate());
            world.authenticated(ofGuest.connectionId(), 1, RefusalCode.ACCOUNT_UNKNOWN);
            full.expectClosing(guest, RefusalCode.CONNECTIONS_FULL);

            full.connect().sendMessage(login);
            world.authenticated(world.awaitAuthenticate().connectionId(), 1, RefusalCode.NONE);
            assertEquals(ScriptedWorld.ACCOUNT_ID, full.awaitUserEnter().accountId());
        }
    }

    @Test
    void shouldOnlyLetAConnectedAccountTakeOverIfPlayersHaveAllConnections()
    {
        try (SessionFixture full = new SessionFixture("session.connectionsMax", "2", "session.keyConnections", "0",
            "session.addressConnectionsMax", "2"))
        {
            full.loggedIn(500);
            final ScriptedWorld world = new ScriptedWorld(full);
            world.slots(41);
            world.logIn(full.connect(), 501);
            full.advance(10);
            full.step();
            final byte[] login = ScriptedWorld.loginAccount(1, 0, "Ada", "sixteen bytes of secret");

            final RawPlayer visitor = full.connect().sendMessage(PlayerFrameEncoder.login(7, "bob"));
            full.expectClosing(visitor, RefusalCode.CONNECTIONS_FULL);

            final RawPlayer newcomer = full.connect().sendMessage(login);
            final AuthenticateDecoder ofNewcomer = world.awaitAuthenticate();
            assertEquals(BooleanType.TRUE, ofNewcomer.isFull());
            world.authenticated(ofNewcomer.connectionId(), 1, RefusalCode.ACCOUNT_UNKNOWN);
            full.expectClosing(newcomer, RefusalCode.CONNECTIONS_FULL);

            full.connect().sendMessage(login);
            world.authenticated(world.awaitAuthenticate().connectionId(), 1, RefusalCode.NONE);
            assertEquals(ScriptedWorld.ACCOUNT_ID, full.awaitUserEnter().accountId());
        }
    }

    private int placesOfNextLogin()
    {
        final RawPlayer player = fixture.connect().sendMessage(PlayerFrameEncoder.login(7, "ada"));
        final int places = fixture.awaitUserEnter().places();
        drop(player);
        return places;
    }

    private void drop(final RawPlayer player)
    {
        player.close();
        fixture.await(() -> fixture.count("connections") == 0 && fixture.agent.isVacant());
        fixture.backend.commands.clear();
    }
}

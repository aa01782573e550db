package io.muster.session.gateway;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.WelcomeDecoder;
import io.muster.session.PlayerFrameEncoder;
import io.muster.session.RawPlayer;
import io.muster.session.SessionFixture;
import io.muster.session.key.UserKeys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A session node with as many connections as it may have. */
class FullNodeTest
{
    private final SessionFixture fixture = new SessionFixture(
        "session.connectionsMax", "3", "session.addressConnectionsMax", "3", "session.keyConnections", "1");

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldReserveConnectionsForPlayersWithAKey()
    {
        fixture.loggedIn(500);
        fixture.loggedIn(501);
        fixture.expectClosing(fixture.connect().sendMessage(PlayerFrameEncoder.login(7, "ada")),
            RefusalCode.CONNECTIONS_FULL);
        fixture.advance(1_001); // The refused connection lingers.
        fixture.await(() -> fixture.count("connections") == 2);

        final byte[] key = new UserKeys(List.of(SessionFixture.SECRET), 1_000).sign(502, 1, 2, Long.MAX_VALUE);
        final RawPlayer returning = fixture.connect().sendMessage(PlayerFrameEncoder.resume(0, key));
        fixture.master.entered(fixture.awaitUserEnter().connectionId(), 502, 0, 0);
        fixture.expectMessage(returning, WelcomeDecoder.TEMPLATE_ID);
    }

    @Test
    void shouldCountLoginsWithoutAReply()
    {
        for (int i = 0; i < 2; i++)
        {
            fixture.connect().sendMessage(PlayerFrameEncoder.login(7 + i, "ada"));
            fixture.awaitUserEnter();
        }
        fixture.expectClosing(fixture.connect().sendMessage(PlayerFrameEncoder.login(9, "ada")),
            RefusalCode.CONNECTIONS_FULL);
    }

    @Test
    void shouldEvictAnIdleConnectionOfTheAddressWithMostConnections()
    {
        final RawPlayer first = new RawPlayer(fixture.gateway.tcpPort(), 0, "127.0.0.2");
        fixture.await(() -> fixture.count("connections") == 1);
        final RawPlayer idle = fixture.connect();
        fixture.await(() -> fixture.count("connections") == 2);
        fixture.connect();
        fixture.await(() -> fixture.count("connections") == 3);

        final RawPlayer other = new RawPlayer(fixture.gateway.tcpPort(), 0, "127.0.0.3");
        fixture.logIn(other, 500);
        fixture.expectClosing(idle, RefusalCode.CONNECTIONS_FULL);
        fixture.logIn(first, 501);

        // The address with most connections cannot evict others.
        fixture.expectClosing(fixture.connect(), RefusalCode.CONNECTIONS_FULL);
        assertEquals(1, fixture.count("connections_evicted_total"));
        first.close();
        other.close();
    }
}

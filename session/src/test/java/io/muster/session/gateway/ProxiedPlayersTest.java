package io.muster.session.gateway;

import io.muster.codecs.NodeKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SessionNodesDecoder;
import io.muster.session.PlayerFrameEncoder;
import io.muster.session.RawPlayer;
import io.muster.session.SessionFixture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Players behind a proxy at 127.0.0.1, each of which may have one connection. 127.0.0.2 is no proxy. */
class ProxiedPlayersTest
{
    private final SessionFixture fixture = new SessionFixture(
        "session.trustedProxies", "127.0.0.1/32",
        "session.connectionsMax", "4",
        "session.addressConnectionsMax", "1",
        "session.keyConnections", "0",
        "session.handshakeMax", "2s");

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldApplyLimitsToTheAddressOfEachPlayer()
    {
        final RawPlayer first = fixture.connect().send(header("192.0.2.1"));
        fixture.logIn(first, 500);
        fixture.logIn(fixture.connect().send(header("192.0.2.2")), 501);
        fixture.expectClosing(fixture.connect().send(header("192.0.2.1")), RefusalCode.CONNECTIONS_FULL);
        fixture.advance(1_001); // The refused connection lingers.

        first.close();
        fixture.command(); // UserDetach.
        fixture.await(() -> fixture.count("connections") == 1);
        fixture.logIn(fixture.connect().send(header("192.0.2.1")), 502);
    }

    /** Otherwise a player could pose as another address, or avoid the limit of its own. */
    @Test
    void shouldRejectAHeaderOfAHostThatIsNoProxy()
    {
        final RawPlayer player = new RawPlayer(fixture.gateway.tcpPort(), 0, "127.0.0.2");
        player.send(header("192.0.2.1"));
        fixture.expectClosing(player, RefusalCode.FRAME_MALFORMED);
        player.close();
        fixture.await(() -> fixture.count("connections") == 0);

        final RawPlayer direct = new RawPlayer(fixture.gateway.tcpPort(), 0, "127.0.0.2");
        fixture.logIn(direct, 500);
        direct.close();
    }

    @Test
    void shouldCloseAConnectionOfAProxyWithoutAHeader()
    {
        final RawPlayer player = fixture.connect().sendMessage(PlayerFrameEncoder.login(1, "ada"));
        fixture.awaitInTime(player::isEnded);
        final RawPlayer silent = fixture.connect();
        fixture.awaitInTime(silent::isEnded);
        fixture.await(() -> fixture.count("handshakes_failed_total") == 2 && fixture.count("connections") == 0);
    }

    /** Connections that have not named their player yet must not take the places of others for long. */
    @Test
    void shouldCountConnectionsWithoutAnAddress()
    {
        for (int i = 0; i < 4; i++)
        {
            fixture.connect();
        }
        fixture.await(() -> fixture.count("connections") == 4);
        fixture.expectClosing(fixture.connect().send(header("192.0.2.1")), RefusalCode.CONNECTIONS_FULL);
        fixture.advance(2_001);
        fixture.await(() -> fixture.count("connections") == 0);
        fixture.logIn(fixture.connect().send(header("192.0.2.1")), 500);
    }

    @Test
    void shouldReadTheAddressOfAWebSocketPlayer()
    {
        final WebSocket first = connect("192.0.2.1");
        final WebSocket second = connect("192.0.2.2");
        fixture.await(() -> fixture.count("connections") == 2);
        connect("203.0.113.5, 192.0.2.1");
        fixture.await(() -> fixture.gateway.refusals().total(RefusalCode.CONNECTIONS_FULL) == 1);
        first.abort();
        second.abort();
    }

    @Test
    void shouldSendTheUrlsOfNodesToPlayers()
    {
        fixture.master.nodeUp(9, NodeKind.SESSION);
        fixture.step();
        final RawPlayer player = fixture.connect().send(header("192.0.2.1")).sendMessage(PlayerFrameEncoder.checkIn(7));
        final SessionNodesDecoder message =
            fixture.expectMessage(player, SessionNodesDecoder.TEMPLATE_ID).sessionNodes();
        message.nodes().forEach(SessionNodesDecoder.NodesDecoder::skipHost);
        final SessionNodesDecoder.WebSocketUrlsDecoder urls = message.webSocketUrls();
        assertEquals(1, urls.count());
        assertEquals(9, urls.next().nodeId());
        assertEquals("wss://host-9/play", urls.url());
    }

    private static byte[] header(final String player)
    {
        return ("PROXY TCP4 " + player + " 127.0.0.1 4711 7000\r\n").getBytes(StandardCharsets.US_ASCII);
    }

    private WebSocket connect(final String forwardedFor)
    {
        return HttpClient.newHttpClient().newWebSocketBuilder().header("X-Forwarded-For", forwardedFor)
            .buildAsync(URI.create("ws://127.0.0.1:" + fixture.gateway.webSocketPort() + "/play"),
                new WebSocket.Listener() {})
            .join();
    }
}

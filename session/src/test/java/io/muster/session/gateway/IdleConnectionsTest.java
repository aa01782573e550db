package io.muster.session.gateway;

import io.muster.codecs.RefusalCode;
import io.muster.session.RawPlayer;
import io.muster.session.SessionFixture;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Browsers that have loaded the page from a node with two event loops, three connections, and two for an address. */
class IdleConnectionsTest implements WebSite
{
    private static final int LARGE_BYTES = 16 << 20;

    private final Semaphore handled = new Semaphore(0);
    private final List<AutoCloseable> sockets = new ArrayList<>();
    private final SessionFixture fixture = new SessionFixture(this,
        "session.eventLoops", "2", "session.connectionsMax", "3", "session.addressConnectionsMax", "2");

    /** The reply to {@code /slow} never comes, and that to {@code /large} is more than a socket holds. */
    @Override
    public void reply(
        final HttpRequest request, final InetAddress caller, final Function<HttpObject, ChannelFuture> out)
    {
        if (request.uri().equals("/slow"))
        {
            handled.release();
            return;
        }
        if (request.uri().equals("/large"))
        {
            out.apply(new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, HttpResponseStatus.OK, Unpooled.wrappedBuffer(new byte[LARGE_BYTES])));
            handled.release();
            return;
        }
        out.apply(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.NO_CONTENT))
            .addListener((sent) -> handled.release());
    }

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(sockets);
        fixture.close();
    }

    @Test
    void shouldGiveWayToPlayersAtTheLimitsOfTheAddressAndOfTheNode() throws IOException
    {
        final Socket ofOtherAddress = get(open("127.0.0.2"), "/");
        final Socket first = get(open("127.0.0.1"), "/");
        final Socket second = get(open("127.0.0.1"), "/");

        fixture.loggedIn(500);
        expectEnd(first);
        fixture.loggedIn(501);
        expectEnd(second);
        fixture.expectClosing(fixture.connect(), RefusalCode.CONNECTIONS_FULL);
        assertEquals(2, fixture.count("connections_evicted_total"));

        final RawPlayer third = new RawPlayer(fixture.gateway.tcpPort(), 0, "127.0.0.3");
        sockets.add(third);
        fixture.logIn(third, 502);
        expectEnd(ofOtherAddress);
    }

    @Test
    void shouldKeepAConnectionThatWaitsForItsReply() throws IOException
    {
        get(get(open("127.0.0.1"), "/"), "/slow");
        final Socket idle = get(open("127.0.0.1"), "/");

        get(open("127.0.0.1"), "/slow");

        expectEnd(idle);
        fixture.expectClosing(fixture.connect(), RefusalCode.CONNECTIONS_FULL);
    }

    @Test
    void shouldCloseAConnectionWithoutAnyRequestForAPlayer() throws IOException
    {
        get(open("127.0.0.1"), "/slow");
        final Socket silent = open("127.0.0.1");
        fixture.await(() -> fixture.count("connections_accepted_total") == 2);

        // The connection gives way after a sweep that finds it a second old. Its own deadline is five seconds.
        for (int step = 0; fixture.count("connections_evicted_total") == 0; step++)
        {
            fixture.advance(step < 3 ? 1_001 : 0);
            final long accepted = fixture.count("connections_accepted_total");
            final RawPlayer player = fixture.connect();
            fixture.await(() -> fixture.count("connections_accepted_total") > accepted);
            player.close();
            fixture.await(() -> fixture.count("connections") <= 2);
        }

        expectEnd(silent);
    }

    @Test
    void shouldCloseAStalledDownloadForAPlayerButAnIdleConnectionFirst() throws IOException
    {
        final Socket stalled = get(open("127.0.0.1"), "/large");
        fixture.advance(1_001);
        final Socket idle = get(open("127.0.0.1"), "/");
        fixture.loggedIn(500);
        expectEnd(idle);
        fixture.await(() -> fixture.count("connections") == 2);

        // A sweep must find the download first.
        while (fixture.count("connections_evicted_total") == 1)
        {
            final long accepted = fixture.count("connections_accepted_total");
            final RawPlayer player = fixture.connect();
            fixture.await(() -> fixture.count("connections_accepted_total") > accepted);
            player.close();
            fixture.await(() -> fixture.count("connections") <= 2);
        }

        assertTrue(expectEnd(stalled).length() < LARGE_BYTES);
        fixture.loggedIn(501);
    }

    @Test
    void shouldDateAReplyAndOutlastTheMinuteOfALoadBalancer() throws IOException
    {
        final Socket older = get(open("127.0.0.1"), "/");
        fixture.advance(15_000);
        final Socket newer = get(open("127.0.0.1"), "/");

        fixture.advance(61_000);

        assertTrue(expectEnd(older).matches("(?s).*\r\ndate: \\w{3}, \\d+ \\w{3} \\d{4} [\\d:]{8} GMT\r\n.*"));
        get(newer, "/");
    }

    private Socket open(final String address) throws IOException
    {
        final Socket socket =
            new Socket("127.0.0.1", fixture.gateway.webSocketPort(), InetAddress.getByName(address), 0);
        socket.setSoTimeout(SessionFixture.HANG_MS);
        sockets.add(socket);
        return socket;
    }

    private Socket get(final Socket socket, final String path) throws IOException
    {
        socket.getOutputStream().write(("GET " + path + " HTTP/1.1\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
        fixture.await(() -> handled.tryAcquire());
        return socket;
    }

    /** Returns all that the socket has received. */
    private static String expectEnd(final Socket socket) throws IOException
    {
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
    }
}

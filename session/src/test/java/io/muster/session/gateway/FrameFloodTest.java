package io.muster.session.gateway;

import io.muster.codecs.SessionNodesDecoder;
import io.muster.session.PlayerFrameEncoder;
import io.muster.session.RawPlayer;
import io.muster.session.SessionFixture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Floods of frames and bytes that are not messages: each is charged, so that the connection is read more slowly. */
class FrameFloodTest
{
    private static final int FRAMES = 100;

    private final SessionFixture fixture = new SessionFixture(
        "session.frameRate", "10", "session.byteRate", "16k", "session.frameMax", "64k",
        "session.inboundRing", "1m", "session.outboundMax", "256k");

    @AfterEach
    void checkOtherPlayersAreUnaffected()
    {
        final RawPlayer player = fixture.connect().sendMessage(PlayerFrameEncoder.checkIn(1));
        fixture.expectMessage(player, SessionNodesDecoder.TEMPLATE_ID);
        fixture.close();
    }

    /** The first bytes of the first and of the next frames are hexadecimal. */
    @ParameterizedTest
    @CsvSource({ "ping, 89, 89", "pong, 8a, 8a", "empty message, 82, 82", "empty fragment, 02, 00" })
    void shouldChargeEveryWebSocketFrame(final String kind, final String first, final String next) throws IOException
    {
        try (Socket socket = webSocket())
        {
            final ByteBuffer flood = ByteBuffer.allocate(FRAMES * 6);
            for (int i = 0; i < FRAMES; i++)
            {
                flood.put((byte)Integer.parseInt(i == 0 ? first : next, 16)).put((byte)0x80).putInt(0);
            }
            socket.getOutputStream().write(flood.array());
            fixture.await(() -> fixture.count("connection_pauses_total") == 1);
        }
    }

    @Test
    void shouldChargeTheBytesOfAnIncompleteMessage()
    {
        final byte[] incomplete = Arrays.copyOf(
            ByteBuffer.allocate(6).putInt(60_000).putShort((short)0xEB50).array(), 50_000);
        fixture.connect().send(incomplete);
        fixture.await(() -> fixture.count("connection_pauses_total") == 1);
        assertEquals(0, fixture.count("frames_received_total"));
    }

    /** A player with a slow connection sends a long message for longer than three heartbeat intervals. */
    @Test
    void shouldAcceptAnyByteAsASignOfLife()
    {
        final SessionFixture quick = new SessionFixture("session.heartbeat", "500ms");
        try
        {
            final RawPlayer player = quick.connect();
            final byte[] frame = PlayerFrameEncoder.framed(PlayerFrameEncoder.checkIn(1));
            final int slowBytes = 8;
            player.sendMessage(PlayerFrameEncoder.heartbeat(1));
            quick.await(player::receiveAny);
            for (int i = 0; i < slowBytes; i++)
            {
                quick.advance(501);
                assertTrue(quick.await(player::receiveAny).isHeartbeat());
                player.send(new byte[]{ frame[i] });
            }
            player.send(Arrays.copyOfRange(frame, slowBytes, frame.length));
            quick.expectMessage(player, SessionNodesDecoder.TEMPLATE_ID);
        }
        finally
        {
            quick.close();
        }
    }

    private Socket webSocket() throws IOException
    {
        final Socket socket = new Socket("127.0.0.1", fixture.gateway.webSocketPort());
        socket.getOutputStream().write(("GET / HTTP/1.1\r\nHost: x\r\nUpgrade: websocket\r\n" +
            "Connection: Upgrade\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n" +
            "Sec-WebSocket-Version: 13\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
        assertEquals('H', socket.getInputStream().read(), "the reply to the handshake");
        return socket;
    }
}

package io.muster.session.gateway;

import io.muster.codecs.ClosingDecoder;
import io.muster.codecs.OutputDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatGrantedDecoder;
import io.muster.codecs.SessionNodesDecoder;
import io.muster.codecs.WelcomeDecoder;
import io.muster.session.PlayerFrameEncoder;
import io.muster.session.RawPlayer;
import io.muster.session.ReceivedMessage;
import io.muster.session.SessionFixture;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

import static io.muster.codecs.frame.MusterFrames.FRAMES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Connections over WebSocket, with the client of the JDK. */
class WebSocketTest
{
    /** More than the node sends before it closes a silent connection. */
    private static final int HEARTBEATS = 8;

    private final SessionFixture fixture = new SessionFixture();
    private final Queue<ReceivedMessage> received = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Integer> closed = new CompletableFuture<>();
    private final CompletableFuture<String> ponged = new CompletableFuture<>();
    private final AtomicInteger pings = new AtomicInteger();

    @AfterEach
    void close()
    {
        fixture.close();
    }

    /** The frames have an odd length, so no read of the backlog ends between two frames. */
    @Test
    void shouldCountOnlyTheIncompleteFrameOfABacklogAsMemory() throws IOException
    {
        final byte[] message = PlayerFrameEncoder.input(1, 1, 0, 41);
        final ByteBuffer frames = ByteBuffer.allocate(200 * (6 + message.length));
        while (frames.hasRemaining())
        {
            frames.put((byte)0x82).put((byte)(0x80 + message.length)).putInt(0).put(message);
        }
        try (Socket socket = rawSocket())
        {
            socket.getOutputStream().write(frames.array(), 0, frames.capacity() - 1);
            fixture.await(() -> fixture.count("frames_sent_total") == 199);

            fixture.await(() -> fixture.count("buffered_bytes") <= 4_096);
            assertEquals(1, fixture.count("connections"));
        }
    }

    @Test
    void shouldCarryTheSameMessagesAsTcp()
    {
        final WebSocket socket = connect();
        send(socket, PlayerFrameEncoder.checkIn(1));
        expectMessage(SessionNodesDecoder.TEMPLATE_ID);
        send(socket, PlayerFrameEncoder.login(1, "ada"));
        fixture.master.entered(fixture.awaitUserEnter().connectionId(), 500, 0, 0);
        assertEquals(500, expectMessage(WelcomeDecoder.TEMPLATE_ID).welcome().userId());

        fixture.master.seated(500, 0, 1, 70);
        expectMessage(SeatGrantedDecoder.TEMPLATE_ID);
        for (final int length : new int[]{ 1, 60, 100, 200, 4_096 })
        {
            fixture.master.seatOutput(70, 500, 1, "x".repeat(length));
            assertEquals(length, expectMessage(OutputDecoder.TEMPLATE_ID).output().payloadLength());
        }
        send(socket, PlayerFrameEncoder.logout());
        fixture.flushSeat();
        fixture.master.left(1L << 24, 500);
        expectClosing(RefusalCode.LOGGED_OUT);
    }

    /** Browsers send the cookies of all pages of the domain. */
    @Test
    void shouldAcceptAHandshakeWithManyCookies()
    {
        final WebSocket socket = HttpClient.newHttpClient().newWebSocketBuilder()
            .header("Cookie", "preferences=" + "x".repeat(9 * 1024))
            .buildAsync(URI.create("ws://127.0.0.1:" + fixture.gateway.webSocketPort() + "/play"),
                new RecordingWebSocketListener())
            .join();
        send(socket, PlayerFrameEncoder.checkIn(1));

        expectMessage(SessionNodesDecoder.TEMPLATE_ID);
    }

    @Test
    void shouldAcceptARequestWithALongQuery()
    {
        final URI address = URI.create("ws://127.0.0.1:" + fixture.gateway.webSocketPort() + "/?" + "x".repeat(8_000));
        final WebSocket socket = HttpClient.newHttpClient().newWebSocketBuilder()
            .buildAsync(address, new RecordingWebSocketListener()).join();
        send(socket, PlayerFrameEncoder.checkIn(1));

        expectMessage(SessionNodesDecoder.TEMPLATE_ID);
    }

    @Test
    void shouldAcceptAFragmentedMessage()
    {
        final WebSocket socket = connect();
        final byte[] message = PlayerFrameEncoder.checkIn(1);
        socket.sendBinary(ByteBuffer.wrap(message, 0, 5), false).join();
        socket.sendBinary(ByteBuffer.wrap(message, 5, message.length - 5), true).join();

        expectMessage(SessionNodesDecoder.TEMPLATE_ID);
    }

    @Test
    void shouldRefuseAMalformedFrameAndContinue()
    {
        final WebSocket socket = connect();
        final byte[] foreign = PlayerFrameEncoder.checkIn(1);
        new UnsafeBuffer(foreign).putShort(4, (short)902);
        send(socket, foreign);
        assertEquals(RefusalCode.SCHEMA_FOREIGN, expectMessage(6).refused().code());
        send(socket, new byte[0]);
        assertEquals(RefusalCode.FRAME_TRUNCATED, expectMessage(6).refused().code());
        send(socket, PlayerFrameEncoder.checkIn(1));
        expectMessage(SessionNodesDecoder.TEMPLATE_ID);
    }

    @Test
    void shouldCloseAConnectionThatSendsText()
    {
        connect().sendText("hello", true).join();
        expectClosing(RefusalCode.FRAME_MALFORMED);
    }

    @Test
    void shouldCloseAConnectionWithAFrameAboveTheLimit()
    {
        connect().sendBinary(ByteBuffer.allocate(16 * 1024 + 1), true).join();
        expectClosing(RefusalCode.FRAME_TOO_LARGE);
    }

    @Test
    void shouldCloseAConnectionWithFragmentsAboveTheLimit()
    {
        final WebSocket socket = connect();
        socket.sendBinary(ByteBuffer.allocate(9_000), false).join();
        socket.sendBinary(ByteBuffer.allocate(9_000), true).join();
        expectClosing(RefusalCode.FRAME_TOO_LARGE);
    }

    @Test
    void shouldReplyToPings()
    {
        connect().sendPing(ByteBuffer.wrap("are you there".getBytes(StandardCharsets.US_ASCII))).join();
        fixture.await(ponged::isDone);
        assertEquals("are you there", ponged.join());
    }

    /** Browsers delay the timers of a hidden page, so that its player sends no heartbeats. */
    @Test
    void shouldKeepAPlayerThatOnlyRepliesToPings()
    {
        final SessionFixture quick = new SessionFixture("session.heartbeat", "500ms", "session.checkInRate", "100");
        try
        {
            final WebSocket socket = connect(quick);
            final RawPlayer other = quick.connect();
            for (int i = 1; i <= HEARTBEATS; i++)
            {
                awaitReads(quick, other);
                final int expected = i;
                quick.advance(501);
                quick.await(() -> pings.get() == expected);
            }
            assertEquals(2, quick.count("connections"));
            assertEquals(0, quick.gateway.refusals().total(RefusalCode.HEARTBEAT_MISSED));
            socket.abort();
        }
        finally
        {
            quick.close();
        }
    }

    @Test
    void shouldReplyToACloseFrame()
    {
        connect().sendClose(WebSocket.NORMAL_CLOSURE, "bye").join();
        fixture.await(() -> fixture.count("connections") == 0);
    }

    /** Most WebSocket libraries send status 1000 by default. */
    @ParameterizedTest
    @ValueSource(ints = { 1000, 1001, 4001 })
    void shouldKeepTheUserOfAClosedConnection(final int status)
    {
        final WebSocket socket = connect();
        send(socket, PlayerFrameEncoder.login(1, "ada"));
        fixture.master.entered(fixture.awaitUserEnter().connectionId(), 500, 0, 0);
        expectMessage(WelcomeDecoder.TEMPLATE_ID);
        socket.sendClose(status, "").join();

        assertEquals("UserDetach", FRAMES.nameOf(fixture.command().templateId()));
        fixture.await(() -> fixture.count("connections") == 0);
        fixture.step();
        assertTrue(fixture.backend.commands.isEmpty());
    }

    @Test
    void shouldReadWholeMessagesBeforeAndAfterAnIncompleteFrame() throws IOException
    {
        final byte[] message = PlayerFrameEncoder.checkIn(1);
        final ByteBuffer frames = ByteBuffer.allocate(3 * (6 + message.length));
        while (frames.hasRemaining())
        {
            frames.put((byte)0x82).put((byte)(0x80 + message.length)).putInt(0x81828384);
            for (int i = 0; i < message.length; i++)
            {
                frames.put((byte)(message[i] ^ 0x81 + i % 4));
            }
        }

        final int frameBytes = frames.capacity() / 3;
        for (int split = frameBytes; split < 2 * frameBytes; split++)
        {
            try (Socket socket = rawSocket())
            {
                final int[] ends = { 0, split, 2 * frameBytes, 3 * frameBytes };
                for (int i = 0; i < 3; i++)
                {
                    final long before = fixture.count("check_ins_total");
                    socket.getOutputStream().write(frames.array(), ends[i], ends[i + 1] - ends[i]);
                    fixture.await(() -> fixture.count("check_ins_total") == before + 1);
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "reserved bits and an unknown opcode, ff020102",
        "no mask, 820a00000000000000000000",
        "a short length in 16 bits, 82fe0002000000000102",
        "a message among fragments, 0282000000000102 8282000000000102" })
    void shouldCloseAConnectionThatViolatesTheProtocol(final String fault, final String frames) throws IOException
    {
        try (Socket socket = rawSocket())
        {
            for (final String frame : frames.split(" "))
            {
                socket.getOutputStream().write(HexFormat.of().parseHex(frame));
            }
            fixture.await(() -> fixture.gateway.refusals().total(RefusalCode.FRAME_MALFORMED) == 1);
        }
        fixture.await(() -> fixture.count("connections") == 0);
    }

    @Test
    void shouldReplyToInvalidHttpRequests() throws IOException
    {
        assertTrue(answerTo("GET / HTTP/1.1\r\nHost: x\r\n\r\n").startsWith("HTTP/1.1 400"));
        assertTrue(answerTo("GET / HTTP/1.1\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n\r\n")
            .startsWith("HTTP/1.1 400"));
        assertTrue(answerTo("\u0000\u0001 nothing\r\n\r\n").startsWith("HTTP/1.1 400"));
        fixture.await(() -> fixture.count("handshakes_failed_total") == 3);
        fixture.await(() -> fixture.count("connections") == 0);
    }

    @Test
    void shouldCloseAConnectionWithASlowHandshake() throws IOException
    {
        final SessionFixture quick = new SessionFixture("session.handshakeMax", "100ms");
        try (Socket socket = new Socket("127.0.0.1", quick.gateway.webSocketPort()))
        {
            socket.getOutputStream().write("GET / HTTP".getBytes(StandardCharsets.US_ASCII));
            quick.await(() -> quick.count("connections") == 1);
            quick.awaitInTime(() -> quick.count("connections") == 0);
            assertEquals(-1, socket.getInputStream().read());
        }
        finally
        {
            quick.close();
        }
    }

    /** Two round trips of another player contain a whole pass of the event loop over its sockets. */
    private static void awaitReads(final SessionFixture node, final RawPlayer other)
    {
        for (int i = 0; i < 2; i++)
        {
            other.sendMessage(PlayerFrameEncoder.checkIn(1));
            node.expectMessage(other, SessionNodesDecoder.TEMPLATE_ID);
        }
    }

    private String answerTo(final String request) throws IOException
    {
        try (Socket socket = new Socket("127.0.0.1", fixture.gateway.webSocketPort()))
        {
            socket.setSoTimeout(SessionFixture.HANG_MS);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            final InputStream in = socket.getInputStream();
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII);
        }
    }

    private Socket rawSocket() throws IOException
    {
        final Socket socket = new Socket("127.0.0.1", fixture.gateway.webSocketPort());
        socket.setTcpNoDelay(true);
        socket.getOutputStream().write(("GET / HTTP/1.1\r\nHost: x\r\n" +
            "Upgrade: websocket\r\nConnection: Upgrade\r\n" +
            "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Version: 13\r\n\r\n")
            .getBytes(StandardCharsets.US_ASCII));
        assertTrue(new BufferedReader(new InputStreamReader(
            socket.getInputStream(), StandardCharsets.US_ASCII)).readLine().startsWith("HTTP/1.1 101"));
        return socket;
    }

    private WebSocket connect()
    {
        return connect(fixture);
    }

    private WebSocket connect(final SessionFixture node)
    {
        return HttpClient.newHttpClient().newWebSocketBuilder()
            .buildAsync(URI.create("ws://127.0.0.1:" + node.gateway.webSocketPort() + "/play"),
                new RecordingWebSocketListener())
            .join();
    }

    private static void send(final WebSocket socket, final byte[] message)
    {
        socket.sendBinary(ByteBuffer.wrap(message), true).join();
    }

    private ReceivedMessage expectMessage(final int templateId)
    {
        final ReceivedMessage next = fixture.await(received::poll);
        assertEquals(templateId, next.templateId(), next::toString);
        return next;
    }

    private void expectClosing(final RefusalCode code)
    {
        assertEquals(code, expectMessage(ClosingDecoder.TEMPLATE_ID).closing().code());
        fixture.await(closed::isDone);
        assertEquals(4_000 + code.value(), closed.join());
        fixture.await(() -> fixture.count("connections") == 0);
    }

    private final class RecordingWebSocketListener implements WebSocket.Listener
    {
        private byte[] partial = new byte[0];

        @Override
        public CompletionStage<?> onBinary(final WebSocket socket, final ByteBuffer data, final boolean last)
        {
            final int length = partial.length;
            partial = Arrays.copyOf(partial, length + data.remaining());
            data.get(partial, length, data.remaining());
            if (last)
            {
                final ReceivedMessage message = new ReceivedMessage(partial);
                partial = new byte[0];
                if (!message.isHeartbeat())
                {
                    received.add(message);
                }
            }
            socket.request(1);
            return null;
        }

        /** The client has replied already. */
        @Override
        public CompletionStage<?> onPing(final WebSocket socket, final ByteBuffer data)
        {
            pings.incrementAndGet();
            socket.request(1);
            return null;
        }

        @Override
        public CompletionStage<?> onPong(final WebSocket socket, final ByteBuffer data)
        {
            ponged.complete(StandardCharsets.US_ASCII.decode(data).toString());
            socket.request(1);
            return null;
        }

        @Override
        public CompletionStage<?> onClose(final WebSocket socket, final int status, final String reason)
        {
            closed.complete(status);
            return null;
        }

        @Override
        public void onError(final WebSocket socket, final Throwable error)
        {
            closed.completeExceptionally(error);
        }
    }
}

package io.muster.client.wire;

import com.sun.management.ThreadMXBean;
import io.muster.codecs.RefusalCode;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.Selector;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A connection with WebSocket, against a server whose bytes the test writes. */
class WebSocketFramingTest implements ConnectionListener
{
    private final Connection connection = new Connection(this, ByteBuffer.allocateDirect(128 * 1024), 8 * 1024);
    private final List<String> events = new ArrayList<>();
    private Selector selector;
    private Socket server;
    private String request = "";
    private boolean isRecording = true;

    @BeforeEach
    void connect() throws IOException
    {
        selector = Selector.open();
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress()))
        {
            connection.webSocket(URI.create("ws://localhost:81/play?node=1"));
            connection.open((InetSocketAddress)listener.getLocalSocketAddress(), selector);
            server = listener.accept();
        }
        server.setTcpNoDelay(true);
        while (server.getInputStream().available() == 0)
        {
            selector.select((key) -> connection.onReady(), 1);
        }
        while (!request.endsWith("\r\n\r\n"))
        {
            request += (char)server.getInputStream().read();
        }
    }

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(connection, server, selector);
    }

    @Test
    void shouldRequestTheUrlAndSendNothingBeforeTheResponse()
    {
        assertTrue(request.startsWith("GET /play?node=1 HTTP/1.1\r\nHost: localhost:81\r\n"), request);
        assertEquals(-1, connection.claim(8));
    }

    @Test
    void shouldComputeTheExampleOfTheStandard()
    {
        assertEquals("s3pPLMBiTxaQ9kYGzzhZRbK+xOo=", WebSocketHandshake.accept("dGhlIHNhbXBsZSBub25jZQ=="));
    }

    @ParameterizedTest
    @ValueSource(strings = {"HTTP/1.1 404 Not Found\r\n\r\n", "HTTP/1.1 101 OK\r\nSec-WebSocket-Accept: x\r\n\r\n"})
    void shouldLoseAConnectionThatIsNotAccepted(final String response) throws IOException
    {
        receiveByteByByte(response.getBytes(StandardCharsets.US_ASCII));

        assertEquals(List.of("NONE"), events);
    }

    @ParameterizedTest
    @CsvSource({"1, 8281", "125, 82fd", "126, 82fe007e", "1003, 82fe03eb"})
    void shouldMaskEachMessageOfAWrite(final int length, final String header) throws IOException
    {
        accept();
        final byte[] message = new byte[length];
        new Random(1).nextBytes(message);

        connection.buffer().putBytes(connection.claim(length), message);
        connection.buffer().putBytes(connection.claim(length), message);
        connection.flush();

        assertSent(header, message);
        assertSent(header, message);
    }

    @Test
    void shouldJoinFragmentsAndReplyToAPingBetweenThem() throws IOException
    {
        accept();

        receiveByteByByte(HexFormat.of().parseHex("020161" + "890107" + "800162" + "8a00827e0080" + "63".repeat(128)));

        assertEquals(List.of("connected", "ab", "c".repeat(128)), events);
        assertSent("8a81", new byte[]{ 7 });
    }

    @ParameterizedTest
    @CsvSource({"8800, NONE", "8100, FRAME_MALFORMED", "8280, FRAME_MALFORMED", "c200, FRAME_MALFORMED",
        "8000, FRAME_MALFORMED", "02008200, FRAME_MALFORMED", "897e0080, FRAME_MALFORMED", "827f, FRAME_TOO_LARGE",
        "827e7ffb, FRAME_TOO_LARGE", "020161807e7ffa, FRAME_TOO_LARGE"})
    void shouldLoseTheConnectionAtACloseOrAnInvalidFrame(final String hex, final String code) throws IOException
    {
        accept();

        receiveByteByByte(HexFormat.of().parseHex(hex));

        assertEquals(List.of("connected", code), events);
    }

    @Test
    void shouldAllocateNothingForAFrame()
    {
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        final WebSocketFraming framing = new WebSocketFraming(connection);
        final UnsafeBuffer sent = new UnsafeBuffer(new byte[16]);
        final UnsafeBuffer received = new UnsafeBuffer(HexFormat.of().parseHex("820161"));
        final int frames = 100_000;
        isRecording = false;

        final long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < frames; i++)
        {
            framing.putHeader(sent, 0, WebSocketFraming.BINARY, 10);
            framing.mask(sent, sent.capacity());
            framing.read(received, 0, received.capacity());
        }

        assertEquals(0, (threads.getCurrentThreadAllocatedBytes() - before) / frames);
    }

    private void accept() throws IOException
    {
        final String proof = WebSocketHandshake.accept(request.split("Key: ")[1].strip());
        receiveByteByByte(
            ("HTTP/1.1 101 OK\r\nsec-websocket-accept: " + proof + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
    }

    private void receiveByteByByte(final byte[] bytes) throws IOException
    {
        for (int i = 0; i < bytes.length && connection.isOpen(); i++)
        {
            server.getOutputStream().write(bytes[i]);
            selector.select((key) -> connection.onReady());
        }
    }

    private void assertSent(final String header, final byte[] expected) throws IOException
    {
        assertEquals(header, HexFormat.of().formatHex(server.getInputStream().readNBytes(header.length() / 2)));
        final byte[] mask = server.getInputStream().readNBytes(4);
        final byte[] payload = server.getInputStream().readNBytes(expected.length);
        for (int i = 0; i < payload.length; i++)
        {
            payload[i] ^= mask[i % 4];
        }
        assertArrayEquals(expected, payload);
    }

    @Override
    public void onConnected()
    {
        events.add("connected");
    }

    @Override
    public void onFrame(final DirectBuffer frame)
    {
        if (isRecording)
        {
            events.add(frame.getStringWithoutLengthAscii(0, frame.capacity()));
        }
    }

    @Override
    public void onLost(final RefusalCode code, final String sentence)
    {
        events.add(code.name());
    }
}

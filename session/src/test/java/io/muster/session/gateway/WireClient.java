package io.muster.session.gateway;

import io.muster.session.PlayerFrameEncoder;
import io.muster.session.SessionFixture;
import org.agrona.CloseHelper;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The client end of a {@link Wire}. Framing, encrypting and writing are separate steps, so a test can cut bytes. */
final class WireClient implements AutoCloseable
{
    static final int BINARY = 0x82;
    static final int PING = 0x89;
    static final int PONG = 0x8A;

    private static final byte[] MASK = { 0x11, (byte)0x92, 0x33, (byte)0xF4 };
    private static final String UPGRADE = "GET /play HTTP/1.1\r\nHost: 127.0.0.1\r\nUpgrade: websocket\r\n" +
        "Connection: Upgrade\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Version: 13\r\n\r\n";

    /** A received frame. Each frame of TCP is {@link #BINARY}. */
    record Frame(int type, byte[] bytes)
    {
    }

    private final ByteBuffer records = ByteBuffer.allocate(1 << 16);
    private final ByteBuffer plain = ByteBuffer.allocate(1 << 17);
    private final ByteBuffer sealed = ByteBuffer.allocate(1 << 16);
    private final Wire wire;
    private final SocketChannel channel;
    private final SSLEngine tls;
    private boolean isEnded;
    private boolean isAlerted;

    WireClient(final Wire wire, final SessionFixture node, final SSLContext trustingOrNull)
    {
        this.wire = wire;
        final int port = wire.isWebSocket ? node.gateway.webSocketPort() : node.gateway.tcpPort();
        channel = io(SocketChannel::open);
        io(() -> channel.setOption(StandardSocketOptions.TCP_NODELAY, true)
            .setOption(StandardSocketOptions.SO_RCVBUF, 1 << 15).connect(new InetSocketAddress("127.0.0.1", port)));
        io(() -> channel.configureBlocking(false));
        tls = wire.hasTls() ? trustingOrNull.createSSLEngine() : null;
        if (tls != null)
        {
            tls.setUseClientMode(true);
            tls.setEnabledCipherSuites(wire.suites);
            write(encrypt(new byte[0]));
            node.await(this::shakeHands);
        }
        if (wire.isWebSocket)
        {
            write(encrypt(UPGRADE.getBytes(US_ASCII)));
            node.await(this::skipUpgradeReply);
        }
    }

    private boolean shakeHands()
    {
        read();
        while (tls.getHandshakeStatus() == HandshakeStatus.NEED_WRAP)
        {
            write(encrypt(new byte[0]));
        }
        return tls.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING;
    }

    private boolean skipUpgradeReply()
    {
        read();
        final int end = new String(plain.array(), 0, plain.position(), US_ASCII).indexOf("\r\n\r\n");
        if (end >= 0)
        {
            plain.flip().position(end + 4).compact();
        }
        return end >= 0;
    }

    /** Sends messages in one write. */
    void send(final byte[]... messages)
    {
        write(encrypt(join(Stream.of(messages).map(this::frame).toArray(byte[][]::new))));
    }

    byte[] frame(final byte[] message)
    {
        return wire.isWebSocket ? webSocketFrame(BINARY, message) : PlayerFrameEncoder.framed(message);
    }

    static byte[] webSocketFrame(final int type, final byte[] payload)
    {
        final boolean isLong = payload.length >= 126;
        final ByteBuffer out = ByteBuffer.allocate((isLong ? 8 : 6) + payload.length)
            .put((byte)type).put((byte)(0x80 | Math.min(payload.length, 126)));
        (isLong ? out.putShort((short)payload.length) : out).put(MASK);
        for (int i = 0; i < payload.length; i++)
        {
            out.put((byte)(payload[i] ^ MASK[i & 3]));
        }
        return out.array();
    }

    static byte[] join(final byte[]... parts)
    {
        final ByteArrayOutputStream all = new ByteArrayOutputStream();
        Stream.of(parts).forEach(all::writeBytes);
        return all.toByteArray();
    }

    /** Returns the records for bytes, or the bytes themselves without TLS. */
    byte[] encrypt(final byte[] bytes)
    {
        if (tls == null)
        {
            return bytes;
        }
        final ByteBuffer source = ByteBuffer.wrap(bytes);
        sealed.clear();
        do
        {
            io(() -> tls.wrap(source, sealed));
        }
        while (source.hasRemaining());
        return Arrays.copyOf(sealed.array(), sealed.position());
    }

    /** Returns the record that updates the keys of TLS 1.3, and asks the node to do the same. */
    byte[] keyUpdate()
    {
        return io(() ->
        {
            tls.beginHandshake();
            return encrypt(new byte[0]);
        });
    }

    byte[] closeNotify()
    {
        tls.closeOutbound();
        return encrypt(new byte[0]);
    }

    void write(final byte[] bytes)
    {
        final ByteBuffer out = ByteBuffer.wrap(bytes);
        while (out.hasRemaining())
        {
            io(() -> channel.write(out));
        }
    }

    void endOutput()
    {
        if (!isEnded)
        {
            CloseHelper.quietClose(channel::shutdownOutput); // The connection may be reset already.
        }
    }

    void reset()
    {
        io(() -> channel.setOption(StandardSocketOptions.SO_LINGER, 0));
        close();
    }

    /** Returns the next frame, or null if there is none yet. */
    Frame receive()
    {
        read();
        final int available = plain.position();
        final int lengthCode = plain.get(1);
        final int webSocketHeaderBytes = lengthCode == 126 ? 4 : 2;
        final int headerBytes = wire.isWebSocket ? webSocketHeaderBytes : Framing.SOFH_LENGTH;
        final int webSocketLength = lengthCode == 126 ? plain.getChar(2) : lengthCode;
        final int end = wire.isWebSocket ? headerBytes + webSocketLength : plain.getInt(0);
        if (available < headerBytes || available < end)
        {
            return null;
        }
        final Frame frame = new Frame(
            wire.isWebSocket ? plain.get(0) & 0xFF : BINARY, Arrays.copyOfRange(plain.array(), headerBytes, end));
        plain.flip().position(end).compact();
        return frame;
    }

    /** True if {@link #receive} has found the end of the stream. */
    boolean isEnded()
    {
        return isEnded;
    }

    /** True if the node has sent a fatal alert or close_notify. The client then ends its output. */
    boolean isAlerted()
    {
        return isAlerted;
    }

    private void read()
    {
        try
        {
            isEnded |= channel.read(tls == null ? plain : records) < 0;
        }
        catch (final IOException reset)
        {
            isEnded = true;
        }
        records.flip();
        try
        {
            while (records.hasRemaining() && decryptRecord())
            {
                Stream.generate(tls::getDelegatedTask).takeWhile(Objects::nonNull).forEach(Runnable::run);
            }
        }
        catch (final SSLException ex)
        {
            // An alert precedes the end of the stream. Any other error is a record that the node has spoiled.
            assertTrue(ex.getMessage().contains("Received fatal alert"), ex::toString);
            isAlerted = true;
            endOutput();
        }
        records.compact();
    }

    private boolean decryptRecord() throws SSLException
    {
        final SSLEngineResult result = tls.unwrap(records, plain);
        if (result.getStatus() == Status.CLOSED)
        {
            isAlerted = true;
            endOutput();
        }
        return result.getStatus() == Status.OK && result.bytesConsumed() > 0;
    }

    @Override
    public void close()
    {
        CloseHelper.close(channel);
    }

    private static <T> T io(final Callable<T> call)
    {
        try
        {
            return call.call();
        }
        catch (final Exception ex)
        {
            throw new IllegalStateException(ex);
        }
    }
}

package io.muster.client.wire;

import io.muster.codecs.RefusalCode;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLContext;

/**
 * A non-blocking TCP connection with frames: a FIX Simple Open Framing Header (length, then encoding type 0xEB50, both
 * big endian) and a message. With WebSocket, each message is one binary message without that header. The connection
 * may use TLS, and can be opened again after it was closed or lost.
 * <p>
 * Outgoing frames are collected in a buffer of this connection until {@link #flush}. Incoming frames are read into a
 * buffer that all connections of a client share; only an incomplete frame is copied until the rest arrives.
 */
public final class Connection implements AutoCloseable
{
    /** Length of the framing header. */
    public static final int FRAME_HEADER_BYTES = 6;

    /** Maximum length of a received frame, header included; a longer one closes the connection. */
    public static final int FRAME_BYTES_MAX = 32 * 1024;

    private static final short ENCODING_TYPE = (short)0xEB50;
    /** The first two bytes of the reply of a proxy that expects TLS. */
    private static final int TLS_ALERT = 0x1503;
    private static final int MESSAGE_HEADER_BYTES = 8;

    private final ByteBuffer receiveBytes;
    private final UnsafeBuffer receiveBuffer;
    private final UnsafeBuffer frame = new UnsafeBuffer(0, 0);
    private final ByteBuffer sendBytes;
    private final UnsafeBuffer sendBuffer;
    private final int sendBytesMax;
    private ConnectionListener listener;
    /** Null without datagrams. */
    private UdpPath udp;
    private byte[] incomplete = new byte[0];
    private int incompleteLength;
    private int sendHead;
    private int sendTail;
    private SocketChannel channel;
    private SelectionKey key;
    private SSLContext tlsContext;
    private InetSocketAddress peer;
    /** Null without TLS. */
    private TlsStream tls;
    private URI webSocketUrl;
    /** Null without WebSocket. */
    private WebSocketFraming webSocket;
    /** Null unless a WebSocket connection is being opened. */
    private WebSocketHandshake handshake;

    /**
     * @param listener     receives events and frames.
     * @param receiveBytes shared by all connections of one thread; at least {@link #FRAME_BYTES_MAX} long.
     * @param sendBytesMax size of the send buffer.
     */
    public Connection(final ConnectionListener listener, final ByteBuffer receiveBytes, final int sendBytesMax)
    {
        this(listener, receiveBytes, sendBytesMax, 0);
    }

    /** @param reserveBytes {@link UdpPath#RESERVE_BYTES} for a connection that may open datagrams, and otherwise 0. */
    public Connection(
        final ConnectionListener listener, final ByteBuffer receiveBytes, final int sendBytesMax,
        final int reserveBytes)
    {
        this.sendBytesMax = sendBytesMax;
        this.listener = listener;
        this.receiveBytes = receiveBytes;
        receiveBuffer = new UnsafeBuffer(receiveBytes);
        sendBytes = ByteBuffer.allocateDirect(sendBytesMax + reserveBytes);
        sendBuffer = new UnsafeBuffer(sendBytes);
    }

    /** Passes all later events and frames to another listener. */
    public void listener(final ConnectionListener newListener)
    {
        listener = newListener;
    }

    /** Makes later connections use TLS with a context, or no TLS for null. */
    public void secure(final SSLContext context)
    {
        tlsContext = context;
    }

    /** Makes later connections use WebSocket with the host and path of a URL, or no WebSocket for null. */
    public void webSocket(final URI url)
    {
        webSocketUrl = url;
    }

    /** Starts to connect; the listener is notified of the result. Closes an earlier connection first. */
    public void open(final InetSocketAddress address, final Selector selector)
    {
        open(address, null, selector);
    }

    /**
     * Starts to connect from a local address.
     *
     * @param local the address of this end; null: the operating system chooses it.
     */
    public void open(final InetSocketAddress address, final InetSocketAddress local, final Selector selector)
    {
        close();
        peer = address;
        webSocket = webSocketUrl == null ? null : new WebSocketFraming(this);
        handshake = webSocketUrl == null ? null : new WebSocketHandshake(webSocketUrl);
        try
        {
            channel = SocketChannel.open();
            channel.configureBlocking(false);
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            if (local != null)
            {
                channel.bind(local);
            }
            key = channel.register(selector, SelectionKey.OP_CONNECT, this);
            if (address.isUnresolved())
            {
                lose(RefusalCode.NONE, "cannot resolve the host " + address.getHostString());
            }
            else if (channel.connect((SocketAddress)address))
            {
                connected();
            }
        }
        catch (final IOException ex)
        {
            lose(ex);
        }
    }

    /**
     * Accepts DatagramsOffered, unless the operating system has no socket left. Call {@link #flush} every few
     * milliseconds from then on.
     */
    public void openDatagrams(
        final InetSocketAddress address, final byte[] secret, final Selector selector, final NanoClock clock)
    {
        try
        {
            udp = udp == null && isOpen() ? new UdpPath(this, address, secret, selector, clock) : udp;
        }
        catch (final IOException ignored)
        {
            // Play stays on the connection.
        }
    }

    /** Returns the datagrams of the present connection, or null. */
    public UdpPath datagrams()
    {
        return udp;
    }

    /** True if the connection is open or being opened. */
    public boolean isOpen()
    {
        return channel != null;
    }

    /**
     * Claims space for one message in {@link #buffer}.
     *
     * @param length of the message, message header included.
     * @return the offset for the message, or -1 if the send buffer is full.
     */
    public int claim(final int length)
    {
        if (udp == null)
        {
            return claim(WebSocketFraming.BINARY, length, sendBytesMax);
        }
        udp.commit();
        return sendTail - sendHead + frameBytes(length) <= sendBytesMax ? udp.claim(length) : -1;
    }

    void writeReserved(final DirectBuffer message, final int offset, final int length)
    {
        sendBuffer.putBytes(claim(WebSocketFraming.BINARY, length, sendBuffer.capacity()), message, offset, length);
    }

    private int frameBytes(final int length)
    {
        return length + (webSocket == null ? FRAME_HEADER_BYTES : WebSocketFraming.headerBytes(length));
    }

    private int claim(final int opcode, final int length, final int limit)
    {
        final int frameLength = frameBytes(length);
        if (sendTail + frameLength > limit)
        {
            sendBuffer.putBytes(0, sendBuffer, sendHead, sendTail - sendHead);
            sendTail -= sendHead;
            sendHead = 0;
        }
        if (channel == null || handshake != null || sendTail + frameLength > limit)
        {
            return -1;
        }
        if (webSocket == null)
        {
            sendBuffer.putInt(sendTail, frameLength, ByteOrder.BIG_ENDIAN);
            sendBuffer.putShort(sendTail + Integer.BYTES, ENCODING_TYPE, ByteOrder.BIG_ENDIAN);
        }
        else
        {
            webSocket.putHeader(sendBuffer, sendTail, opcode, length);
        }
        sendTail += frameLength;
        return sendTail - length;
    }

    /** Returns the buffer for claimed messages. */
    public MutableDirectBuffer buffer()
    {
        return udp == null ? sendBuffer : udp.claimed;
    }

    /** Writes claimed messages to the socket. Data that it does not accept now is written later. */
    public void flush()
    {
        if (udp != null)
        {
            udp.poll();
        }
        if (sendHead == sendTail && tls == null || channel == null || !channel.isConnected())
        {
            return;
        }
        if (webSocket != null)
        {
            webSocket.mask(sendBuffer, sendTail);
        }
        try
        {
            sendBytes.limit(sendTail).position(sendHead);
            if (tls == null)
            {
                channel.write(sendBytes);
            }
            else
            {
                tls.write(sendBytes);
            }
            sendHead = sendBytes.position();
            final boolean isEmpty = sendHead == sendTail;
            if (isEmpty)
            {
                sendHead = 0;
                sendTail = 0;
            }
            setWriteInterest(tls == null ? !isEmpty : tls.hasUnsent());
        }
        catch (final IOException ex)
        {
            lose(ex);
        }
    }

    /** Handles the events of the selector for this connection. */
    public void onReady()
    {
        if (key == null)
        {
            return; // The listener of another player has closed it in the same cycle.
        }
        try
        {
            if (key.isConnectable())
            {
                channel.finishConnect();
                connected();
                return;
            }
            if (key.isWritable())
            {
                flush();
            }
            if (isOpen() && key.isReadable())
            {
                read();
            }
        }
        catch (final IOException ex)
        {
            lose(ex);
        }
    }

    /** Closes the connection without notifying the listener. Does nothing if it is already closed. */
    @Override
    public void close()
    {
        if (udp != null)
        {
            udp.close();
            udp = null;
        }
        CloseHelper.quietClose(channel);
        channel = null;
        key = null;
        tls = null;
        incompleteLength = 0;
        sendHead = 0;
        sendTail = 0;
    }

    void onMessage(final DirectBuffer buffer, final int offset, final int length)
    {
        if (udp == null || udp.onRead(buffer, offset, length))
        {
            deliver(buffer, offset, length);
        }
    }

    void deliver(final DirectBuffer buffer, final int offset, final int length)
    {
        frame.wrap(buffer, offset, length);
        listener.onFrame(frame);
    }

    /** Replies with a pong, unless the send buffer is full. */
    void onPing(final DirectBuffer buffer, final int offset, final int length)
    {
        final int at = claim(WebSocketFraming.PONG, length, sendBytesMax);
        if (at >= 0)
        {
            sendBuffer.putBytes(at, buffer, offset, length);
            flush();
        }
    }

    private void connected() throws IOException
    {
        tls = tlsContext == null ? null : new TlsStream(tlsContext, peer, channel);
        key.interestOps(tls == null ? SelectionKey.OP_READ : SelectionKey.OP_READ | SelectionKey.OP_WRITE);
        if (handshake == null)
        {
            listener.onConnected();
            return;
        }
        final String request = handshake.request();
        if (request.length() > sendBuffer.capacity())
        {
            throw new IOException("the URL is longer than the send buffer");
        }
        sendTail = sendBuffer.putStringWithoutLengthAscii(0, request);
        flush();
    }

    private void setWriteInterest(final boolean isInterested)
    {
        final int ops = isInterested ? SelectionKey.OP_READ | SelectionKey.OP_WRITE : SelectionKey.OP_READ;
        if (key.interestOps() != ops)
        {
            key.interestOps(ops);
        }
    }

    /** Reads once a cycle, so that one busy connection does not delay the others. */
    private void read() throws IOException
    {
        receiveBytes.clear();
        receiveBytes.put(incomplete, 0, incompleteLength);
        if (tls == null ? channel.read(receiveBytes) < 0 : !tls.read(receiveBytes))
        {
            lose(RefusalCode.NONE, "the session node closed the connection");
            return;
        }
        final SocketChannel current = channel;
        final int limit = receiveBytes.position();
        incompleteLength = 0;
        final int taken = readFrames(limit);
        if (channel == current && taken < limit)
        {
            storeIncomplete(taken, limit - taken);
        }
        if (tls != null)
        {
            flush(); // Frames may have waited for the end of the handshake.
        }
    }

    /** Stops if the listener closes or reopens the connection during a frame. */
    private int readFrames(final int limit) throws IOException
    {
        final SocketChannel current = channel;
        int offset = 0;
        while (channel == current && offset < limit)
        {
            final int length = webSocket == null ?
                readFrame(offset, limit - offset) : readWebSocket(offset, limit - offset);
            if (length == 0)
            {
                break;
            }
            offset += length;
        }
        return offset;
    }

    /** Returns the length of the frame, or 0 if the frame is incomplete or invalid. */
    private int readFrame(final int offset, final int available)
    {
        if (available < FRAME_HEADER_BYTES)
        {
            return 0;
        }
        final int length = receiveBuffer.getInt(offset, ByteOrder.BIG_ENDIAN);
        if (!isFrame(length, receiveBuffer.getShort(offset + Integer.BYTES, ByteOrder.BIG_ENDIAN)) ||
            available < length)
        {
            return 0;
        }
        onMessage(receiveBuffer, offset + FRAME_HEADER_BYTES, length - FRAME_HEADER_BYTES);
        return length;
    }

    private int readWebSocket(final int offset, final int available) throws IOException
    {
        if (handshake == null)
        {
            return webSocket.read(receiveBuffer, offset, available);
        }
        final int length = handshake.read(receiveBuffer, offset, available);
        if (length > 0)
        {
            handshake = null;
            listener.onConnected();
        }
        return length;
    }

    private boolean isFrame(final int length, final short encodingType)
    {
        if (tls == null && encodingType != ENCODING_TYPE && length >>> 16 == TLS_ALERT)
        {
            lose(RefusalCode.TLS_MISMATCH, "the session node uses TLS, but the client does not");
            return false;
        }
        if (encodingType != ENCODING_TYPE)
        {
            lose(RefusalCode.FRAME_MALFORMED, "received a frame with encoding type " + (encodingType & 0xFFFF));
            return false;
        }
        if (length < FRAME_HEADER_BYTES + MESSAGE_HEADER_BYTES)
        {
            lose(RefusalCode.FRAME_MALFORMED, "received a frame with the length " + length);
            return false;
        }
        if (length > FRAME_BYTES_MAX)
        {
            lose(RefusalCode.FRAME_TOO_LARGE, "received a frame of " + length + " bytes, above " + FRAME_BYTES_MAX);
            return false;
        }
        return true;
    }

    private void storeIncomplete(final int offset, final int length)
    {
        if (incomplete.length < length)
        {
            incomplete = new byte[Math.min(FRAME_BYTES_MAX, Integer.highestOneBit(length) << 1)];
        }
        receiveBuffer.getBytes(offset, incomplete, 0, length);
        incompleteLength = length;
    }

    void lose(final RefusalCode code, final String sentence)
    {
        close();
        listener.onLost(code, sentence);
    }

    private void lose(final IOException ex)
    {
        final String sentence = ex.getMessage() == null ? ex.getClass().getSimpleName() : ex.getMessage();
        if (ex.getCause() instanceof CertificateException)
        {
            lose(RefusalCode.CERTIFICATE_UNTRUSTED,
                "the certificate of " + peer.getHostString() + " is not trusted: " + sentence);
        }
        else
        {
            final boolean isMismatch =
                ex instanceof TlsStream.PlainPeerException || ex instanceof WebSocketHandshake.TlsPeerException;
            lose(isMismatch ? RefusalCode.TLS_MISMATCH : RefusalCode.NONE, sentence);
        }
    }
}

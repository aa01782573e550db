package io.muster.client.wire;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;

/**
 * The TLS of one connection: encrypts what is written to a non-blocking socket and decrypts what is read from it. The
 * handshake advances with each call, and checks that the certificate is for the host.
 */
final class TlsStream
{
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);
    private static final int FIRST_RECORD_TYPE = 20;
    private static final int LAST_RECORD_TYPE = 23;

    private final SocketChannel channel;
    private final SSLEngine engine;
    /** Encrypted bytes from 0 to the position, in both buffers. */
    private final ByteBuffer received;
    private final ByteBuffer unsent;
    private boolean isPeerChecked;

    /** The peer has replied with something else than TLS. */
    static final class PlainPeerException extends SSLException
    {
        private static final long serialVersionUID = 1;

        PlainPeerException()
        {
            super("the client uses TLS, but the session node does not");
        }
    }

    TlsStream(final SSLContext context, final InetSocketAddress peer, final SocketChannel channel) throws SSLException
    {
        this.channel = channel;
        engine = context.createSSLEngine(peer.getHostString(), peer.getPort());
        engine.setUseClientMode(true);
        final SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        engine.setSSLParameters(parameters);
        received = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        unsent = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.beginHandshake();
    }

    /** Takes as many bytes as the socket accepts; none during the handshake. */
    void write(final ByteBuffer plain) throws IOException
    {
        boolean isProgress = true;
        while (drain() && isProgress)
        {
            final SSLEngineResult result = engine.wrap(plain, unsent);
            isProgress = runTasks() || result.bytesProduced() > 0;
        }
    }

    /** True if encrypted bytes wait for the socket. */
    boolean hasUnsent()
    {
        return unsent.position() > 0;
    }

    /**
     * Reads from the socket once, and decrypts all complete records.
     *
     * @param plain has room for {@link Connection#FRAME_BYTES_MAX} bytes twice.
     * @return false if the peer has closed the connection, and nothing is left to read.
     */
    boolean read(final ByteBuffer plain) throws IOException
    {
        final boolean isOpen = channel.read(received) >= 0;
        if (!isPeerChecked && received.position() > 0)
        {
            isPeerChecked = true;
            if (received.get(0) < FIRST_RECORD_TYPE || received.get(0) > LAST_RECORD_TYPE)
            {
                throw new PlainPeerException();
            }
        }
        final int start = plain.position();
        received.flip();
        boolean isProgress = true;
        while (isProgress && received.hasRemaining() && !engine.isInboundDone())
        {
            final SSLEngineResult result = engine.unwrap(received, plain);
            isProgress = runTasks() || result.bytesConsumed() > 0;
            if (result.getStatus() != Status.CLOSED && result.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING)
            {
                write(NOTHING); // Also throws the failure of a task, such as an untrusted certificate.
                isProgress |= result.getHandshakeStatus() == HandshakeStatus.NEED_WRAP && !hasUnsent();
            }
        }
        received.compact();
        return plain.position() > start || isOpen && !engine.isInboundDone();
    }

    /** Returns true if nothing is left to write. */
    private boolean drain() throws IOException
    {
        if (hasUnsent())
        {
            channel.write(unsent.flip());
            unsent.compact();
        }
        return !hasUnsent();
    }

    /** Runs the computations of the handshake on this thread. Returns true if there were any. */
    private boolean runTasks()
    {
        boolean hasRun = false;
        for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask())
        {
            task.run();
            hasRun = true;
        }
        return hasRun;
    }
}

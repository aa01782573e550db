package io.muster.session.tls;

import io.netty.handler.ssl.SslHandler;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import java.util.concurrent.Executor;

/** Netty's handler of TLS, which tells when another thread may continue with its engine. */
public final class TlsHandler extends SslHandler
{
    TlsHandler(final SSLEngine engine, final Executor handshakes)
    {
        super(engine, handshakes);
    }

    /** True if the handler has no part of a record, and the engine no task of its own. */
    public boolean isBetweenRecords()
    {
        return actualReadableBytes() == 0 && !engine().isInboundDone() &&
            engine().getHandshakeStatus() == SSLEngineResult.HandshakeStatus.NOT_HANDSHAKING;
    }
}

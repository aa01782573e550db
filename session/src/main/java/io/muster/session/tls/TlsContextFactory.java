package io.muster.session.tls;

import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;

import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLException;

/** Creates contexts for TLS 1.2 and 1.3. */
public final class TlsContextFactory
{
    private TlsContextFactory()
    {
    }

    /** Returns the context for players' connections with a certificate. */
    public static SslContext context(final KeyManagerFactory keys) throws SSLException
    {
        return SslContextBuilder.forServer(keys).sslProvider(SslProvider.JDK).protocols("TLSv1.3", "TLSv1.2").build();
    }
}

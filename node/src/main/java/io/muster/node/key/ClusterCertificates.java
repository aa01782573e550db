package io.muster.node.key;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509KeyManager;

/**
 * TLS with the certificates of a key file. A client or a server shows the certificate of the first secret, and trusts
 * those of all secrets, whatever the name of the peer's host. Any thread may use this class.
 */
public final class ClusterCertificates
{
    private static final String PROTOCOL = "TLSv1.3";
    /** ChaCha20 is first, since AES is fast only with the optimizing compiler, which commands do not use. */
    private static final String[] CIPHERS =
        { "TLS_CHACHA20_POLY1305_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_AES_128_GCM_SHA256" };
    private static final String ALIAS = "cluster";

    private final List<SecretCertificate> all;
    private final SSLContext context;
    private final SSLSocketFactory sharedSockets;

    ClusterCertificates(final List<byte[]> secrets)
    {
        all = secrets.stream().map(SecretCertificate::of).toList();
        try
        {
            final Managers managers = new Managers();
            context = SSLContext.getInstance(PROTOCOL);
            context.init(new KeyManager[]{ managers }, new TrustManager[]{ managers }, null);
            sharedSockets = context.getSocketFactory();
        }
        catch (final GeneralSecurityException ex)
        {
            throw new IllegalStateException("every JDK has " + PROTOCOL, ex);
        }
    }

    /** Returns the same factory at each call. The HTTP client of the JDK keeps connections for each factory. */
    public SSLSocketFactory sharedSockets()
    {
        return sharedSockets;
    }

    /** Returns a factory without kept connections. */
    public SSLSocketFactory newSockets()
    {
        return context.getSocketFactory();
    }

    /**
     * Returns the server's side of a connection after the handshake. The client need not show a certificate.
     *
     * @param consumed the bytes that have been read from the socket.
     */
    public SSLSocket accept(final Socket socket, final byte[] consumed) throws IOException
    {
        // The handshake has several short writes, which would wait for delayed acknowledgements.
        socket.setTcpNoDelay(true);
        final SSLSocket encrypted =
            (SSLSocket)sharedSockets.createSocket(socket, new ByteArrayInputStream(consumed), true);
        encrypted.setEnabledProtocols(new String[]{ PROTOCOL });
        encrypted.setEnabledCipherSuites(CIPHERS);
        encrypted.setWantClientAuth(true);
        encrypted.startHandshake();
        return encrypted;
    }

    /** Returns the certificates, which are no secret, in the format PEM. */
    public String pem()
    {
        return all.stream().map(SecretCertificate::pem).collect(Collectors.joining());
    }

    /**
     * True if the peer has shown one of the certificates. The secret of a kept connection or of a resumed session may
     * have been deleted since a trust manager saw it.
     */
    public boolean isMember(final SSLSession session)
    {
        try
        {
            return contains(session.getPeerCertificates()[0]);
        }
        catch (final SSLPeerUnverifiedException withoutCertificate)
        {
            return false;
        }
    }

    private boolean contains(final Object certificate)
    {
        return all.stream().anyMatch((known) -> known.certificate().equals(certificate));
    }

    /** The extended kind of trust manager keeps the JDK from comparing the name of the host. */
    private final class Managers extends X509ExtendedTrustManager implements X509KeyManager
    {
        @Override
        public void checkServerTrusted(final X509Certificate[] chain, final String type) throws CertificateException
        {
            if (!contains(chain[0]))
            {
                throw new CertificateException("its certificate is of no secret in the key file here");
            }
        }

        @Override
        public void checkServerTrusted(final X509Certificate[] chain, final String type, final Socket socket)
            throws CertificateException
        {
            checkServerTrusted(chain, type);
        }

        @Override
        public void checkServerTrusted(final X509Certificate[] chain, final String type, final SSLEngine engine)
            throws CertificateException
        {
            checkServerTrusted(chain, type);
        }

        @Override
        public void checkClientTrusted(final X509Certificate[] chain, final String type) throws CertificateException
        {
            checkServerTrusted(chain, type);
        }

        @Override
        public void checkClientTrusted(final X509Certificate[] chain, final String type, final Socket socket)
            throws CertificateException
        {
            checkServerTrusted(chain, type);
        }

        @Override
        public void checkClientTrusted(final X509Certificate[] chain, final String type, final SSLEngine engine)
            throws CertificateException
        {
            checkServerTrusted(chain, type);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers()
        {
            return new X509Certificate[0];
        }

        @Override
        public String chooseClientAlias(final String[] types, final Principal[] issuers, final Socket socket)
        {
            return ALIAS;
        }

        @Override
        public String chooseServerAlias(final String type, final Principal[] issuers, final Socket socket)
        {
            return ALIAS;
        }

        @Override
        public String[] getClientAliases(final String type, final Principal[] issuers)
        {
            return new String[]{ ALIAS };
        }

        @Override
        public String[] getServerAliases(final String type, final Principal[] issuers)
        {
            return new String[]{ ALIAS };
        }

        @Override
        public X509Certificate[] getCertificateChain(final String alias)
        {
            return new X509Certificate[]{ all.get(0).certificate() };
        }

        @Override
        public PrivateKey getPrivateKey(final String alias)
        {
            return all.get(0).key();
        }
    }
}

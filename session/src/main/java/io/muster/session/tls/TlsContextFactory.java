package io.muster.session.tls;

import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Creates contexts for TLS 1.2 and 1.3 from a certificate with its chain, and a key. */
final class TlsContextFactory
{
    private static final Pattern KEY = Pattern.compile("-----BEGIN PRIVATE KEY-----([^-]+)-----END PRIVATE KEY-----");
    private static final byte[] PROBE = "muster".getBytes(StandardCharsets.US_ASCII);

    private TlsContextFactory()
    {
    }

    /**
     * Creates a context.
     *
     * @param cert PEM, the certificate of this node first.
     * @param key  PEM, an unencrypted PKCS#8 key.
     * @throws GeneralSecurityException if one of them is malformed, or the key belongs to another certificate.
     */
    static SslContext context(final byte[] cert, final byte[] key) throws GeneralSecurityException, IOException
    {
        final X509Certificate[] chain = chain(cert);
        if (chain.length == 0)
        {
            throw new GeneralSecurityException("there is no certificate");
        }
        final PrivateKey privateKey = privateKey(key, chain[0].getPublicKey().getAlgorithm());
        if (!isPair(privateKey, chain[0].getPublicKey()))
        {
            throw new GeneralSecurityException("the key belongs to another certificate");
        }
        return SslContextBuilder.forServer(privateKey, chain)
            .sslProvider(SslProvider.JDK)
            .protocols("TLSv1.3", "TLSv1.2")
            .build();
    }

    /** Returns the certificates of a PEM file. */
    static X509Certificate[] chain(final byte[] cert) throws GeneralSecurityException
    {
        return CertificateFactory.getInstance("X.509")
            .generateCertificates(new ByteArrayInputStream(cert)).toArray(X509Certificate[]::new);
    }

    private static PrivateKey privateKey(final byte[] pem, final String algorithm) throws GeneralSecurityException
    {
        final Matcher matcher = KEY.matcher(new String(pem, StandardCharsets.US_ASCII));
        if (!matcher.find())
        {
            throw new GeneralSecurityException("there is no unencrypted PKCS#8 key");
        }
        final byte[] encoded = Base64.getMimeDecoder().decode(matcher.group(1));
        return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(encoded));
    }

    private static boolean isPair(final PrivateKey privateKey, final PublicKey publicKey)
        throws GeneralSecurityException
    {
        final String algorithm = switch (publicKey.getAlgorithm())
        {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            default -> publicKey.getAlgorithm();
        };
        final Signature signature = Signature.getInstance(algorithm);
        signature.initSign(privateKey);
        signature.update(PROBE);
        final byte[] signed = signature.sign();
        signature.initVerify(publicKey);
        signature.update(PROBE);
        return signature.verify(signed);
    }
}

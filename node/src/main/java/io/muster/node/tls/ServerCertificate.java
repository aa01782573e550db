package io.muster.node.tls;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;

/** A certificate with its chain and its key, in the form that TLS servers take. */
record ServerCertificate(KeyManagerFactory keys, List<X509Certificate> chain)
{
    private static final byte[] PROBE = "muster".getBytes(StandardCharsets.US_ASCII);
    /** The key store is only in memory. */
    private static final char[] NO_PASSWORD = {};

    /**
     * Parses both files, which may be the same.
     *
     * @param cert has the certificate of the server first.
     * @throws GeneralSecurityException if a file is malformed, or the key belongs to another certificate.
     */
    static ServerCertificate of(final PemFile cert, final PemFile key) throws GeneralSecurityException, IOException
    {
        final X509Certificate[] chain = cert.certificates().toArray(X509Certificate[]::new);
        final PrivateKey privateKey = key.privateKey();
        if (!isPair(privateKey, chain[0].getPublicKey()))
        {
            throw cert.problem("begins with a certificate that does not belong to the key", null);
        }
        final KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        try
        {
            store.setKeyEntry("server", privateKey, NO_PASSWORD, chain);
        }
        catch (final KeyStoreException ex)
        {
            throw cert.problem("is not a chain in which each certificate is followed by that of its issuer", ex);
        }
        final KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, NO_PASSWORD);
        return new ServerCertificate(keys, List.of(chain));
    }

    private static boolean isPair(final PrivateKey privateKey, final PublicKey publicKey)
        throws GeneralSecurityException
    {
        final Signature signature = Signature.getInstance(switch (privateKey.getAlgorithm())
        {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            default -> privateKey.getAlgorithm();
        });
        signature.initSign(privateKey);
        signature.update(PROBE);
        final byte[] signed = signature.sign();
        try
        {
            signature.initVerify(publicKey);
            signature.update(PROBE);
            return signature.verify(signed);
        }
        catch (final GeneralSecurityException otherAlgorithmOrSize)
        {
            return false;
        }
    }
}

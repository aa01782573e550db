package io.muster.node.tls;

import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.RSAPrivateKey;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;

/**
 * Converts the formats of keys to the two that the JDK reads. Bouncy Castle reports malformed input by several
 * unchecked exceptions.
 */
final class KeyFormats
{
    private static final AlgorithmIdentifier RSA =
        new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE);

    private KeyFormats()
    {
    }

    /** @param label of the PEM block, which names the format. */
    static PrivateKey privateKey(final String label, final byte[] encoded) throws GeneralSecurityException
    {
        try
        {
            final PrivateKeyInfo key = switch (label)
            {
                case "RSA PRIVATE KEY" -> new PrivateKeyInfo(RSA, RSAPrivateKey.getInstance(encoded));
                case "EC PRIVATE KEY" -> withCurve(ECPrivateKey.getInstance(encoded));
                default -> PrivateKeyInfo.getInstance(encoded);
            };
            return factory(key.getPrivateKeyAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(key.getEncoded()));
        }
        catch (final IOException | RuntimeException ex)
        {
            throw new InvalidKeySpecException(ex);
        }
    }

    private static PrivateKeyInfo withCurve(final ECPrivateKey key) throws IOException
    {
        return new PrivateKeyInfo(
            new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, key.getParametersObject()), key);
    }

    /** @param label of the PEM block, which names the format. */
    static PublicKey publicKey(final String label, final byte[] encoded) throws GeneralSecurityException
    {
        try
        {
            final SubjectPublicKeyInfo key = label.equals("RSA PUBLIC KEY") ?
                new SubjectPublicKeyInfo(RSA, encoded) : SubjectPublicKeyInfo.getInstance(encoded);
            return factory(key.getAlgorithm()).generatePublic(new X509EncodedKeySpec(key.getEncoded()));
        }
        catch (final IOException | RuntimeException ex)
        {
            throw new InvalidKeySpecException(ex);
        }
    }

    /** The JDK knows the other algorithms by their object identifiers. */
    private static KeyFactory factory(final AlgorithmIdentifier algorithm) throws GeneralSecurityException
    {
        final ASN1ObjectIdentifier id = algorithm.getAlgorithm();
        return KeyFactory.getInstance(id.equals(X9ObjectIdentifiers.id_ecPublicKey) ? "EC" : id.getId());
    }
}

package io.muster.node.key;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.NamedParameterSpec;
import java.util.Base64;
import java.util.HexFormat;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

import static java.nio.charset.StandardCharsets.US_ASCII;

/**
 * The key of Ed25519 that follows from a secret, and its self-signed certificate for the name {@code muster}, which
 * never expires. Ed25519 signs without random numbers, so all processes compute the same bytes. Those bytes must never
 * change: peers of other builds compare them, and scrapers have them in a file.
 */
record SecretCertificate(PrivateKey key, X509Certificate certificate, String pem)
{
    private static final String PURPOSE = "muster tls 1\n";
    private static final String ALGORITHM = "Ed25519";
    private static final HexFormat HEX = HexFormat.of();

    private static final int BIT_STRING = 0x03;
    private static final int UTF8_STRING = 0x0c;
    private static final int UTC_TIME = 0x17;
    private static final int GENERALIZED_TIME = 0x18;
    private static final int SEQUENCE = 0x30;
    private static final int SET = 0x31;
    private static final byte[] VERSION_3_SERIAL_1 = HEX.parseHex("a003020102020101");
    private static final byte[] ED25519 = HEX.parseHex("300506032b6570");
    private static final byte[] COMMON_NAME = HEX.parseHex("0603550403");
    private static final byte[] DNS_NAME_MUSTER = HEX.parseHex("a315301330110603551d11040a300882066d7573746572");

    static SecretCertificate of(final byte[] secret)
    {
        try
        {
            final KeyPair pair = keysOf(secret);
            final byte[] fields = fieldsOf(pair.getPublic().getEncoded());
            final Signature signer = Signature.getInstance(ALGORITHM);
            signer.initSign(pair.getPrivate());
            signer.update(fields);
            final byte[] whole = der(SEQUENCE, fields, ED25519, der(BIT_STRING, new byte[1], signer.sign()));
            return new SecretCertificate(
                pair.getPrivate(),
                (X509Certificate)CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(whole)),
                "-----BEGIN CERTIFICATE-----\n" + Base64.getMimeEncoder(64, new byte[]{ '\n' }).encodeToString(whole) +
                "\n-----END CERTIFICATE-----\n");
        }
        catch (final GeneralSecurityException ex)
        {
            throw new IllegalStateException("every JDK has Ed25519", ex);
        }
    }

    /** Only the generator of the JDK computes a public key. Its 32 random bytes are the private key of RFC 8032. */
    private static KeyPair keysOf(final byte[] secret) throws GeneralSecurityException
    {
        final Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(secret, mac.getAlgorithm()));
        final byte[] privateKey = mac.doFinal(PURPOSE.getBytes(US_ASCII));
        final KeyPairGenerator generator = KeyPairGenerator.getInstance(ALGORITHM);
        generator.initialize(NamedParameterSpec.ED25519, new SecureRandom()
        {
            @Override
            public void nextBytes(final byte[] bytes)
            {
                System.arraycopy(privateKey, 0, bytes, 0, bytes.length);
            }
        });
        return generator.generateKeyPair();
    }

    /** The subject has the end of the key, since OpenSSL finds a certificate among several by its subject. */
    private static byte[] fieldsOf(final byte[] publicKey)
    {
        final String name = "muster " + HEX.formatHex(publicKey, publicKey.length - Long.BYTES, publicKey.length);
        final byte[] subject =
            der(SEQUENCE, der(SET, der(SEQUENCE, COMMON_NAME, der(UTF8_STRING, name.getBytes(US_ASCII)))));
        final byte[] validity = der(SEQUENCE, der(UTC_TIME, "700101000000Z".getBytes(US_ASCII)),
            der(GENERALIZED_TIME, "99991231235959Z".getBytes(US_ASCII)));
        return der(SEQUENCE, VERSION_3_SERIAL_1, ED25519, subject, validity, subject, publicKey, DNS_NAME_MUSTER);
    }

    /** Encodes a value of ASN.1. Most kinds of node have no library for that. */
    private static byte[] der(final int tag, final byte[]... parts)
    {
        final int length = Stream.of(parts).mapToInt((part) -> part.length).sum();
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (length > 0xff)
        {
            out.write(0x82);
            out.write(length >> Byte.SIZE);
        }
        else if (length > 0x7f)
        {
            out.write(0x81);
        }
        out.write(length);
        Stream.of(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }

    @Override
    public String toString()
    {
        return pem;
    }
}

package io.muster.failover.purchase;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.util.Base64;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.interfaces.ECPrivateKey;
import java.util.Date;
import java.util.List;
import java.util.stream.Stream;

/** Three certificates like those with which the App Store signs. */
final class AppleChain
{
    static final String OF_STORE = "1.2.840.113635.100.6.11.1";

    final byte[] root;

    private final KeyPair signer = newKey("EC");
    private final List<Base64> chain;

    /** @param extension that marks the purpose of the signer. */
    AppleChain(final String extension) throws Exception
    {
        final KeyPair top = newKey("EC");
        final KeyPair middle = newKey("EC");
        root = certify("root", top, "root", top, "1.2.3");
        chain = Stream.of(certify("signer", signer, "middle", middle, extension),
            certify("middle", middle, "root", top, "1.2.840.113635.100.6.2.1"), root).map(Base64::encode).toList();
    }

    static KeyPair newKey(final String algorithm) throws GeneralSecurityException
    {
        final KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(algorithm.equals("EC") ? 256 : 2_048);
        return generator.generateKeyPair();
    }

    private static byte[] certify(
        final String name, final KeyPair key, final String issuer, final KeyPair issuerKey, final String extension)
        throws Exception
    {
        return new JcaX509v3CertificateBuilder(new X500Name("CN=" + issuer), BigInteger.ONE, new Date(0),
            new Date(4_000_000_000_000L), new X500Name("CN=" + name), key.getPublic())
            .addExtension(Extension.basicConstraints, true, new BasicConstraints(!name.equals("signer")))
            .addExtension(new ASN1ObjectIdentifier(extension), false, DERNull.INSTANCE)
            .build(new JcaContentSignerBuilder("SHA256withECDSA").build(issuerKey.getPrivate())).getEncoded();
    }

    String sign(final ObjectNode contents) throws Exception
    {
        final JWSObject signed = new JWSObject(new JWSHeader.Builder(JWSAlgorithm.ES256).x509CertChain(chain).build(),
            new Payload(contents.put("signedDate", 1_800_000_000_000L).toString()));
        signed.sign(new ECDSASigner((ECPrivateKey)signer.getPrivate()));
        return signed.serialize();
    }
}

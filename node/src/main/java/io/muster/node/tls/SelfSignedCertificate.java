package io.muster.node.tls;

import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.TBSCertificate;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x509.V3TBSCertificateGenerator;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.util.Date;

/** A certificate with a new key of P-256, for peers that know it by its hash. */
public record SelfSignedCertificate(PrivateKey key, X509Certificate certificate, byte[] sha256)
{
    /** The subject and the issuer. */
    static final String NAME = "CN=muster";

    public static SelfSignedCertificate create(final Instant from, final Instant until)
    {
        try
        {
            final KeyPairGenerator keys = KeyPairGenerator.getInstance("EC");
            keys.initialize(new ECGenParameterSpec("secp256r1"));
            final KeyPair pair = keys.generateKeyPair();
            final X500Name name = new X500Name(NAME);
            final V3TBSCertificateGenerator fields = new V3TBSCertificateGenerator();
            fields.setSerialNumber(new ASN1Integer(from.toEpochMilli()));
            fields.setSignature(new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256));
            fields.setIssuer(name);
            fields.setSubject(name);
            fields.setStartDate(new Time(Date.from(from)));
            fields.setEndDate(new Time(Date.from(until)));
            fields.setSubjectPublicKeyInfo(SubjectPublicKeyInfo.getInstance(pair.getPublic().getEncoded()));
            // Chromium refuses a certificate without extensions.
            fields.setExtensions(new Extensions(Extension.create(Extension.subjectAlternativeName, false,
                new GeneralNames(new GeneralName(GeneralName.dNSName, "muster")))));
            final TBSCertificate signed = fields.generateTBSCertificate();

            final Signature signer = Signature.getInstance("SHA256withECDSA");
            signer.initSign(pair.getPrivate());
            signer.update(signed.getEncoded());
            final byte[] der = new DERSequence(
                new ASN1Encodable[] { signed, signed.getSignature(), new DERBitString(signer.sign()) }).getEncoded();
            return new SelfSignedCertificate(pair.getPrivate(), (X509Certificate)CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(der)), MessageDigest.getInstance("SHA-256").digest(der));
        }
        catch (final GeneralSecurityException | IOException ex)
        {
            throw new IllegalStateException("every JDK has P-256", ex);
        }
    }
}

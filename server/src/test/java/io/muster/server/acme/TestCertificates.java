package io.muster.server.acme;

import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

import java.io.IOException;
import java.math.BigInteger;
import java.security.KeyPair;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;

/** Certificates with the serial number 1, whose authority has the key identifier 1, 2, 3. */
final class TestCertificates
{
    private TestCertificates()
    {
    }

    static X509Certificate of(final KeyPair key, final Instant from, final Duration life)
    {
        final X500Name name = new X500Name("CN=test");
        try
        {
            return new JcaX509CertificateConverter().getCertificate(new JcaX509v3CertificateBuilder(
                name, BigInteger.ONE, Date.from(from), Date.from(from.plus(life)), name, key.getPublic())
                .addExtension(
                    Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(new byte[]{ 1, 2, 3 }))
                .build(new JcaContentSignerBuilder("SHA256withECDSA").build(key.getPrivate())));
        }
        catch (final IOException | CertificateException | OperatorCreationException ex)
        {
            throw new IllegalStateException(ex);
        }
    }
}

package io.muster.client;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** The certificates that a client trusts: values for {@link ClientSettings#tls}. */
public final class Trust
{
    private static final Pattern PEM = Pattern.compile("-----BEGIN CERTIFICATE-----([^-]+)-----END CERTIFICATE-----");

    private Trust()
    {
    }

    /** Trusts the authorities that the JVM trusts. */
    public static SSLContext system()
    {
        try
        {
            return SSLContext.getDefault();
        }
        catch (final GeneralSecurityException ex)
        {
            throw new IllegalStateException("this JVM has no TLS", ex);
        }
    }

    /**
     * Trusts the certificates of a file, and no others.
     *
     * @param file PEM with authorities or self-signed certificates.
     * @throws IOException if the file cannot be read, or has no valid certificate.
     */
    public static SSLContext of(final Path file) throws IOException
    {
        final String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        // Certificates in UTF-16 would be skipped like any other text around the certificates.
        if (text.contains("-\0-\0-\0-\0-"))
        {
            throw new IOException(file + " is not UTF-8; save the file as UTF-8");
        }
        final Matcher pem = PEM.matcher(text);
        try
        {
            final KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            while (pem.find())
            {
                trusted.setCertificateEntry("certificate-" + trusted.size(), CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(Base64.getMimeDecoder().decode(pem.group(1)))));
            }
            if (trusted.size() == 0)
            {
                throw new IOException(file + " has no line -----BEGIN CERTIFICATE-----");
            }
            final TrustManagerFactory trust =
                TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted);
            final SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        }
        catch (final GeneralSecurityException | IllegalArgumentException ex)
        {
            throw new IOException(file + " has a malformed certificate: " + ex.getMessage(), ex);
        }
    }
}

package io.muster.node.tls;

import io.muster.node.error.ErrorCode;
import io.muster.node.settings.Settings;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * The contents of a file with certificates or keys. Only its PEM blocks count, so a byte order mark, line ends,
 * indentation, text around the blocks and blocks of other kinds do not matter. The message of each
 * {@link GeneralSecurityException} names the file and the cause, and never contains a key.
 */
public final class PemFile
{
    /** Far more than the bundle of all public authorities. A longer file is refused. */
    private static final int BYTES_MAX = 4 << 20;
    /** The groups are the label, the body and the last line, which is empty if the block is cut off. */
    private static final Pattern BLOCK =
        Pattern.compile("(?s)-----BEGIN ([A-Z0-9 ]{1,40})-----(.*?)(-----END \\1-----|(?=-----BEGIN )|\\z)");

    private final Path file;
    private final byte[] bytes;

    private PemFile(final Path file, final byte[] bytes)
    {
        this.file = file;
        this.bytes = bytes;
    }

    /** Reads a file without parsing its contents. */
    public static PemFile read(final Path file) throws IOException
    {
        try (InputStream stream = Files.newInputStream(file))
        {
            return new PemFile(file, stream.readNBytes(BYTES_MAX + 1));
        }
    }

    /**
     * Returns the context of a client that trusts the certificates of a file, and no others.
     *
     * @param option that names the file, for messages.
     * @throws io.muster.node.error.CodedException CONFIG_MISSING or OPTION_INVALID.
     */
    public static SSLContext trusting(final String option, final Path file)
    {
        try
        {
            final KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            final List<X509Certificate> all = read(file).certificates();
            final List<String> warnings =
                all.stream().flatMap((it) -> CertificateDates.warningOf(file, it, Instant.now(), false).stream())
                .toList();
            // A bundle of authorities often has some that have expired, and that no server uses.
            if (warnings.size() == all.size())
            {
                warnings.forEach(Settings::printWarning);
            }
            for (final X509Certificate certificate : all)
            {
                trusted.setCertificateEntry("certificate-" + trusted.size(), certificate);
            }
            final TrustManagerFactory trust =
                TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted);
            final SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        }
        catch (final IOException ex)
        {
            throw ErrorCode.CONFIG_MISSING.exception(option + ": cannot read " + file, ex);
        }
        catch (final GeneralSecurityException ex)
        {
            throw ErrorCode.OPTION_INVALID.exception(option + ": " + ex.getMessage(), ex);
        }
    }

    /** Returns at least one certificate, in the order of the file. A file without blocks may be binary (DER). */
    public List<X509Certificate> certificates() throws GeneralSecurityException
    {
        final List<X509Certificate> certificates = new ArrayList<>();
        final List<MatchResult> blocks = blocks(".*");
        for (final MatchResult block : blocks("(X509 )?CERTIFICATE|PKCS7"))
        {
            certificates.addAll(parseCertificates(decode(block.group(2)), "has a malformed certificate"));
        }
        final String absence = "has no line -----BEGIN CERTIFICATE-----";
        if (blocks.isEmpty())
        {
            certificates.addAll(parseCertificates(bytes, absence));
        }
        if (certificates.isEmpty())
        {
            throw problem(absence, null);
        }
        return certificates;
    }

    private List<X509Certificate> parseCertificates(final byte[] encoded, final String cause)
        throws GeneralSecurityException
    {
        try
        {
            return CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(encoded))
                .stream().map(X509Certificate.class::cast).toList();
        }
        catch (final CertificateException ex)
        {
            throw problem(cause, ex);
        }
    }

    /** Returns the first private key, which may be in PKCS#8, in PKCS#1 (RSA) or in SEC1 (EC). */
    public PrivateKey privateKey() throws GeneralSecurityException
    {
        final MatchResult block = blocks(".*PRIVATE KEY").stream().findFirst()
            .orElseThrow(() -> problem("has no PEM block with a PRIVATE KEY", null));
        if (block.group(1).startsWith("ENCRYPTED") || block.group(2).contains("4,ENCRYPTED"))
        {
            throw problem("has a key that is encrypted with a password; openssl pkey -in FILE prints it without", null);
        }
        final byte[] encoded = decode(block.group(2));
        try
        {
            return KeyFormats.privateKey(block.group(1), encoded);
        }
        catch (final GeneralSecurityException ex)
        {
            throw problem("has a block " + block.group(1) + " that is malformed, or is no key for TLS", ex);
        }
    }

    /** Returns the first public key, or that of the first certificate. A file without blocks may be plain Base64. */
    public PublicKey publicKey() throws GeneralSecurityException
    {
        final List<MatchResult> keys = blocks("(RSA )?PUBLIC KEY");
        if (keys.isEmpty() && !blocks("CERTIFICATE").isEmpty())
        {
            return certificates().get(0).getPublicKey();
        }
        try
        {
            return keys.isEmpty() ? KeyFormats.publicKey("PUBLIC KEY", decode(text())) :
                KeyFormats.publicKey(keys.get(0).group(1), decode(keys.get(0).group(2)));
        }
        catch (final GeneralSecurityException ex)
        {
            throw problem("has no valid PEM block with a PUBLIC KEY or a CERTIFICATE", ex);
        }
    }

    boolean hasContentsOf(final PemFile other)
    {
        return Arrays.equals(bytes, other.bytes);
    }

    GeneralSecurityException problem(final String cause, final Exception exOrNull)
    {
        return new GeneralSecurityException(file + " " + cause, exOrNull);
    }

    /** Returns the blocks whose labels match a regular expression. */
    private List<MatchResult> blocks(final String labels) throws GeneralSecurityException
    {
        if (bytes.length > BYTES_MAX)
        {
            throw problem("is longer than " + (BYTES_MAX >> 20) + " MiB", null);
        }
        // Blocks in UTF-16 would be skipped like any other text around the blocks.
        if (text().contains("-\0-\0-\0-\0-"))
        {
            throw problem("is not UTF-8; save the file as UTF-8", null);
        }
        final List<MatchResult> blocks = BLOCK.matcher(text()).results().toList();
        for (final MatchResult block : blocks)
        {
            if (block.group(3).isEmpty())
            {
                throw problem("is cut off: a line -----END " + block.group(1) + "----- is missing", null);
            }
        }
        return blocks.stream().filter((block) -> block.group(1).matches(labels)).toList();
    }

    /** Blocks are ASCII, whatever surrounds them. */
    private String text()
    {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private byte[] decode(final String base64) throws GeneralSecurityException
    {
        try
        {
            return Base64.getMimeDecoder().decode(base64);
        }
        catch (final IllegalArgumentException ex)
        {
            throw problem("has a block that is not Base64", ex);
        }
    }
}

package io.muster.server.acme;

import io.muster.node.disk.DurableFiles;
import io.muster.node.tls.PemFile;
import io.muster.node.tls.SelfSignedCertificate;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * The key of the account, and the certificate. Only the owner can read them. The certificate and its key are one file,
 * so no crash separates them. The first line of that file names the order, and readers of PEM ignore it.
 */
final class KeyFiles
{
    private static final Base64.Encoder BASE64 = Base64.getMimeEncoder(64, new byte[]{ '\n' });
    private static final String PRIVATE_KEY = "PRIVATE KEY";

    private final Path accountFile;
    private final Path certificateFile;
    private final String heading;

    KeyFiles(final AcmeSettings settings)
    {
        accountFile = settings.folder().resolve("account.pem");
        certificateFile = settings.certificateFile();
        heading = "For " + settings.order();
    }

    static KeyPair newKey() throws GeneralSecurityException
    {
        final KeyPairGenerator keys = KeyPairGenerator.getInstance("EC");
        keys.initialize(new ECGenParameterSpec("secp256r1"));
        return keys.generateKeyPair();
    }

    /** Returns the key of the account. A missing or damaged key is replaced, since a new account does as well. */
    KeyPair account() throws IOException, GeneralSecurityException
    {
        try
        {
            final PemFile file = PemFile.read(accountFile);
            return new KeyPair(file.publicKey(), file.privateKey());
        }
        catch (final NoSuchFileException | GeneralSecurityException ex)
        {
            final KeyPair key = newKey();
            write(accountFile, blockOf(PRIVATE_KEY, key.getPrivate().getEncoded()) +
                blockOf("PUBLIC KEY", key.getPublic().getEncoded()));
            return key;
        }
    }

    /** Returns the stored certificate, if it is whole, and was ordered for the present names and authority. */
    Optional<X509Certificate> ordered()
    {
        try
        {
            final boolean fits = Files.readAllLines(certificateFile, StandardCharsets.ISO_8859_1).contains(heading);
            return fits ? Optional.of(read()) : Optional.empty();
        }
        catch (final IOException | GeneralSecurityException ex)
        {
            return Optional.empty();
        }
    }

    private X509Certificate read() throws IOException, GeneralSecurityException
    {
        final PemFile file = PemFile.read(certificateFile);
        file.privateKey();
        return file.certificates().get(0);
    }

    void store(final PrivateKey key, final List<X509Certificate> chain) throws IOException, GeneralSecurityException
    {
        store(heading, key, chain);
    }

    /**
     * Gives the session node a file to start with, unless there is one, even of other names. The placeholder has
     * expired, so no client and no earlier build takes it for a valid certificate.
     */
    void ensureCertificate(final Instant now) throws IOException, GeneralSecurityException
    {
        try
        {
            read();
        }
        catch (final NoSuchFileException | GeneralSecurityException ex)
        {
            final SelfSignedCertificate placeholder =
                SelfSignedCertificate.create(now.minusSeconds(2), now.minusSeconds(1));
            store("A placeholder until the first order succeeds", placeholder.key(),
                List.of(placeholder.certificate()));
        }
    }

    private void store(final String firstLine, final PrivateKey key, final List<X509Certificate> chain)
        throws IOException, GeneralSecurityException
    {
        final StringBuilder text = new StringBuilder(firstLine).append('\n');
        for (final X509Certificate certificate : chain)
        {
            text.append(blockOf("CERTIFICATE", certificate.getEncoded()));
        }
        write(certificateFile, text + blockOf(PRIVATE_KEY, key.getEncoded()));
    }

    private static void write(final Path file, final String text) throws IOException
    {
        DurableFiles.createDirectories(file.getParent());
        DurableFiles.writeSecret(file, text);
    }

    private static String blockOf(final String label, final byte[] encoded)
    {
        return "-----BEGIN " + label + "-----\n" + BASE64.encodeToString(encoded) + "\n-----END " + label + "-----\n";
    }
}

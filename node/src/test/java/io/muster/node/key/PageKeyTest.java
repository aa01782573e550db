package io.muster.node.key;

import io.muster.node.disk.DurableFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.Optional;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

class PageKeyTest
{
    private static final HexFormat HEX = HexFormat.of();
    private static final String SECRET = "0a".repeat(32);

    @TempDir
    private Path folder;

    /** OpenSSL computes this public key from the HmacSHA256 of the secret. */
    @Test
    void shouldDeriveTheSameCertificateInEveryBuild() throws GeneralSecurityException
    {
        final X509Certificate certificate = SecretCertificate.of(HEX.parseHex(SECRET)).certificate();

        certificate.verify(certificate.getPublicKey());
        assertEquals("302a300506032b65700321000540123cc6c85314bb598e4aca31398d8f267eae645c91a1a199d68ced91208a",
            HEX.formatHex(certificate.getPublicKey().getEncoded()));
        assertEquals("b88eed3280490ccee2906dc2be2e80a547915444a30f2d1496ce4e927a390d28",
            HEX.formatHex(MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded())));
    }

    @Test
    void shouldFindAKeyThatAppearsBesideTheToken() throws IOException
    {
        final PageKey key = PageKey.beside(folder.resolve("status.token"));
        assertEquals(Encryption.OFF, key.step());
        assertEquals(Optional.empty(), key.certificates());

        write(SECRET + "\nencryption = send");

        assertEquals(Encryption.SEND, key.step());
        assertTrue(key.certificates().isPresent());
        assertSame(PageKey.NONE, PageKey.beside(Path.of("")));
    }

    @Test
    void shouldKeepItsStepAndCertificatesWhileTheFileIsDamagedOrMissing() throws IOException
    {
        final Path file = write(SECRET + "\nencryption = require");
        final PageKey key = PageKey.of(file);
        final ClusterCertificates certificates = key.certificates().orElseThrow();

        write("");
        assertEquals(Encryption.REQUIRE, key.step());
        Files.delete(file);
        assertEquals(Encryption.REQUIRE, key.step());
        assertSame(certificates, key.certificates().orElseThrow());
    }

    @Test
    void shouldRequireEncryptionUntilAnInvalidFileIsCorrected() throws IOException
    {
        final PageKey key = PageKey.of(write("short"));
        assertEquals(Encryption.REQUIRE, key.step());
        assertEquals(Optional.empty(), key.certificates());

        write(SECRET);

        assertEquals(Encryption.OFF, key.step());
    }

    private Path write(final String contents) throws IOException
    {
        DurableFiles.writeSecret(folder.resolve("cluster.key"), contents);
        return folder.resolve("cluster.key");
    }
}

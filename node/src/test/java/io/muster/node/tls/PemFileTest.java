package io.muster.node.tls;

import io.muster.node.error.CodedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** OpenSSL has written the files of this test. Their keys protect nothing. */
class PemFileTest
{
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({ "rsa, rsa-pkcs1, RSA", "rsa, rsa-pkcs8, RSA", "ec, ec-sec1, EC", "ed25519, ed25519-pkcs8, EdDSA" })
    void shouldReadEachFormatOfKeys(final String cert, final String key, final String algorithm) throws Exception
    {
        assertEquals(algorithm, pem(text(key)).privateKey().getAlgorithm());
        assertEquals(1, ServerCertificate.of(pem(text(cert)), pem(text(key))).keys().getKeyManagers().length);
    }

    @ParameterizedTest
    @ValueSource(strings = { "UTF-16", "UTF-16LE" })
    void shouldRefuseACertificateThatWasAppendedInUtf16(final String charset) throws Exception
    {
        final ByteArrayOutputStream chain = new ByteArrayOutputStream();
        chain.write(text("rsa").getBytes(StandardCharsets.UTF_8));
        chain.write(text("ec").getBytes(charset));

        assertTrue(assertThrows(GeneralSecurityException.class, pem(chain.toByteArray())::certificates).getMessage()
            .endsWith("save the file as UTF-8"));
    }

    @Test
    void shouldReadOnlyTheBlocksOfAFileThatWindowsHasSaved() throws Exception
    {
        final String all = "\uFEFF" + text("rsa").strip() + "\uFEFF" + text("ec") +
            "Bag Attributes\n  name: Zo\u00eb\n" + text("rsa-pkcs1").indent(4) + "-- the end";
        final PemFile file = pem(all.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8));
        final PrivateKey key = pem(text("rsa-pkcs8")).privateKey();

        assertEquals(List.of(certificate("rsa"), certificate("ec")), file.certificates());
        assertEquals(key, file.privateKey());
    }

    @Test
    void shouldReadABinaryCertificate() throws Exception
    {
        assertEquals(List.of(certificate("ec")), pem(certificate("ec").getEncoded()).certificates());
    }

    @Test
    void shouldReadEachFormatOfPublicKeys() throws Exception
    {
        for (final String text : List.of(text("rsa"), text("rsa-public"), "\uFEFF# issuer\n" + text("rsa-public-pkcs1"),
            text("rsa-public").replaceAll("-----.*-----", "")))
        {
            assertEquals(certificate("rsa").getPublicKey(), pem(text).publicKey());
        }
        assertThrows(GeneralSecurityException.class, () -> pem(text("rsa-pkcs8")).publicKey());
        assertThrows(GeneralSecurityException.class, () -> pem("").publicKey());
    }

    @ParameterizedTest
    @CsvSource({
        "ec, ec-encrypted-pkcs8, key.pem has a key that is encrypted with a password",
        "ec, ec-encrypted-sec1, key.pem has a key that is encrypted with a password",
        "ec, rsa-pkcs1, cert.pem begins with a certificate that does not belong to the key",
        "ec, ec, key.pem has no PEM block with a PRIVATE KEY",
        "ec-sec1, ec, cert.pem has no line -----BEGIN CERTIFICATE-----" })
    void shouldNameTheFileAndTheCause(final String cert, final String key, final String message) throws IOException
    {
        expectRefusal(text(cert), text(key), message);
    }

    @Test
    void shouldRefuseDamagedFiles() throws IOException
    {
        final String key = text("rsa-pkcs1");

        expectRefusal(text("rsa") + text("ec").substring(0, 200), key, "cert.pem is cut off");
        expectRefusal(text("rsa") + text("ec"), key, "cert.pem is not a chain");
        expectRefusal(text("rsa").replaceFirst("\n.*\n", "\n"), key, "cert.pem has a malformed certificate");
        expectRefusal("", key, "cert.pem has no line");
        expectRefusal(" ".repeat(5 << 20), key, "cert.pem is longer than 4 MiB");
        expectRefusal(text("rsa"), key.replaceFirst("\n.*\n", "\n"), "key.pem has a block RSA PRIVATE KEY that is");
    }

    @Test
    void shouldWarnOnceOfAFileThatIsGone() throws IOException
    {
        final Path both = Files.writeString(folder.resolve("both.pem"), text("ec-sec1") + text("ec"));
        final List<String> warnings = new ArrayList<>();
        final CertificateWatcher<?> watcher = new CertificateWatcher<>(both, both, (keys) -> keys, warnings::add);

        Files.delete(both);
        watcher.check();
        watcher.check();

        assertEquals(
            List.of("M0101 there is no readable file " + both + "; the previous certificate stays in use"), warnings);
    }

    private void expectRefusal(final String cert, final String key, final String message) throws IOException
    {
        final Path certFile = Files.writeString(folder.resolve("cert.pem"), cert);
        final Path keyFile = Files.writeString(folder.resolve("key.pem"), key);

        final String refusal = assertThrows(CodedException.class,
            () -> new CertificateWatcher<>(certFile, keyFile, (keys) -> keys, System.err::println)).getMessage();

        assertTrue(refusal.startsWith("M0105 " + folder + "/" + message), refusal);
    }

    private X509Certificate certificate(final String name) throws IOException, GeneralSecurityException
    {
        return pem(text(name)).certificates().get(0);
    }

    private PemFile pem(final String text) throws IOException
    {
        return pem(text.getBytes(StandardCharsets.UTF_8));
    }

    private PemFile pem(final byte[] bytes) throws IOException
    {
        return PemFile.read(Files.write(folder.resolve("file.pem"), bytes));
    }

    private static String text(final String name) throws IOException
    {
        try (InputStream stream = PemFileTest.class.getResourceAsStream(name + ".pem"))
        {
            return new String(stream.readAllBytes(), StandardCharsets.US_ASCII);
        }
    }
}

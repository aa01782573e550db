package io.muster.admin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A certificate for 127.0.0.1 that has signed itself. @param cert PEM. @param key PEM. */
record PemCertificate(Path cert, Path key)
{
    private static final char[] PASSWORD = "changeit".toCharArray();

    static PemCertificate create(final Path folder) throws IOException, InterruptedException, GeneralSecurityException
    {
        final Path store = folder.resolve("certificate.p12");
        assertEquals(0, new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
            "-genkeypair", "-alias", "admin", "-keyalg", "EC", "-dname", "CN=admin", "-ext", "san=ip:127.0.0.1",
            "-storetype", "PKCS12", "-keystore", store.toString(), "-storepass", new String(PASSWORD))
            .inheritIO().start().waitFor());
        final KeyStore created = KeyStore.getInstance(store.toFile(), PASSWORD);
        return new PemCertificate(
            write(folder, "CERTIFICATE", created.getCertificate("admin").getEncoded()),
            write(folder, "PRIVATE KEY", created.getKey("admin", PASSWORD).getEncoded()));
    }

    private static Path write(final Path folder, final String kind, final byte[] bytes) throws IOException
    {
        return Files.writeString(folder.resolve(kind + ".pem"), "-----BEGIN " + kind + "-----\n" +
            Base64.getMimeEncoder().encodeToString(bytes) + "\n-----END " + kind + "-----\n");
    }
}

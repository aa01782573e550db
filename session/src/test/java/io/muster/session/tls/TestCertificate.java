package io.muster.session.tls;

import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * A certificate for 127.0.0.1 that was created for a test.
 *
 * @param cert     PEM.
 * @param key      PEM.
 * @param trusting the context of a client that trusts this certificate and no other.
 */
public record TestCertificate(String cert, String key, SSLContext trusting)
{
    private static final char[] PASSWORD = "changeit".toCharArray();
    /** The search for a key of RSA with keytool's 3,072 bits can take many seconds. */
    private static final Map<String, String> KEY_BITS = Map.of("RSA", "2048", "EC", "384", "Ed25519", "255");

    /** Creates a certificate. @param algorithm of its key, such as {@code EC}. */
    public static TestCertificate create(final Path directory, final String algorithm)
        throws IOException, InterruptedException, GeneralSecurityException
    {
        final Path storeFile = directory.resolve(algorithm + System.nanoTime() + ".p12");
        final Process keytool = new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-J-XX:TieredStopAtLevel=1",
            "-J-XX:+UseSerialGC", "-genkeypair", "-alias", "node",
            "-keyalg", algorithm, "-keysize", KEY_BITS.get(algorithm),
            "-dname", "CN=localhost", "-ext", "san=ip:127.0.0.1", "-storetype", "PKCS12",
            "-keystore", storeFile.toString(), "-storepass", new String(PASSWORD)).inheritIO().start();
        assertTrue(keytool.waitFor(5, TimeUnit.MINUTES), "keytool hangs");

        final KeyStore store = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(storeFile))
        {
            store.load(in, PASSWORD);
        }
        final KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("node", store.getCertificate("node"));
        final TrustManagerFactory trust =
            TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        final SSLContext trusting = SSLContext.getInstance("TLS");
        trusting.init(null, trust.getTrustManagers(), null);
        return new TestCertificate(
            pem("CERTIFICATE", store.getCertificate("node").getEncoded()),
            pem("PRIVATE KEY", store.getKey("node", PASSWORD).getEncoded()),
            trusting);
    }

    private static String pem(final String kind, final byte[] bytes)
    {
        final String lines = Base64.getMimeEncoder(64, new byte[]{ '\n' }).encodeToString(bytes);
        return "-----BEGIN " + kind + "-----\n" + lines + "\n-----END " + kind + "-----\n";
    }
}

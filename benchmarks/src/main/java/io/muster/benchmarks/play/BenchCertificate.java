package io.muster.benchmarks.play;

import io.muster.client.Trust;
import io.muster.node.disk.DurableFiles;
import io.muster.node.disk.FileTrees;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.Map;
import javax.net.ssl.SSLContext;

/** A certificate for 127.0.0.1 in a temporary directory, made by the JDK's keytool. */
final class BenchCertificate implements AutoCloseable
{
    private static final String PASSWORD = "changeit";

    private final Path folder = Files.createTempDirectory("muster-");
    final Path certFile = folder.resolve("tls.crt");
    final Path keyFile = folder.resolve("tls.key");

    BenchCertificate() throws IOException
    {
        final Path storeFile = folder.resolve("tls.p12");
        new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-genkeypair",
            "-alias", "node", "-keyalg", "EC", "-dname", "CN=localhost", "-ext", "san=ip:127.0.0.1",
            "-keystore", storeFile.toString(), "-storepass", PASSWORD).start().onExit().join();
        try
        {
            final KeyStore store = KeyStore.getInstance(storeFile.toFile(), PASSWORD.toCharArray());
            Files.writeString(certFile, pem("CERTIFICATE", store.getCertificate("node").getEncoded()));
            DurableFiles.writeSecret(
                keyFile, pem("PRIVATE KEY", store.getKey("node", PASSWORD.toCharArray()).getEncoded()));
        }
        catch (final GeneralSecurityException | IllegalArgumentException ex)
        {
            throw new IOException("keytool has made no certificate", ex);
        }
    }

    private static String pem(final String kind, final byte[] bytes)
    {
        return "-----BEGIN " + kind + "-----\n" + Base64.getMimeEncoder().encodeToString(bytes) +
            "\n-----END " + kind + "-----\n";
    }

    /** Returns the settings of a session node with this certificate. */
    Map<String, String> settings()
    {
        return Map.of("session.tlsCertFile", certFile.toString(), "session.tlsKeyFile", keyFile.toString());
    }

    SSLContext trust() throws IOException
    {
        return Trust.of(certFile);
    }

    @Override
    public void close()
    {
        FileTrees.delete(folder);
    }
}

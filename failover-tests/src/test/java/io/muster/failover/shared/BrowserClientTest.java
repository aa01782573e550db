package io.muster.failover.shared;

import io.muster.failover.MusterProcess;
import io.muster.failover.operate.Operator;
import io.muster.operations.local.NodeSpec;
import io.muster.operations.local.ProcessKind;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Runs the tests of the client for browsers, which are written in JavaScript. */
@OnSharedCluster
class BrowserClientTest
{
    private static final Path SCRIPTS = Path.of(System.getProperty("muster.root"), "failover-tests/src/test/js");
    private static final String PASSWORD = "changeit";

    @TempDir
    private Path folder;

    @BeforeAll
    static void requireNode()
    {
        MusterProcess.assumeInstalled("node");
    }

    @Test
    void shouldHandleRareOrdersOfMessages()
    {
        NodeScripts.assertPassed(MusterProcess.start(folder,
            List.of("node", "--test-reporter=tap", SCRIPTS.resolve("client-rules.mjs").toString())));
    }

    @Test
    void shouldKeepSeatsRoomsAndTicketsOnRealNodes(final SharedCluster cluster)
        throws IOException, GeneralSecurityException
    {
        final NodeSpec node = cluster.operator.cluster().nodes(ProcessKind.SESSION).get(0).spec();
        final Path keyStore = folder.resolve("proxy.p12");
        final MusterProcess script = MusterProcess.start(folder, List.of(
            "env", "NODE_EXTRA_CA_CERTS=" + createCertificate(keyStore),
            "node", "--test-reporter=tap",
            SCRIPTS.resolve("client-on-cluster.mjs").toString(),
            "ws://" + node.host() + ":" + node.webSocketPort() + "/", keyStore.toString()));
        NodeScripts.serve(script, cluster.operator);
    }

    /** Creates a key store for the loopback address. Returns a PEM file with its certificate. */
    private Path createCertificate(final Path keyStore) throws IOException, GeneralSecurityException
    {
        final MusterProcess keytool = MusterProcess.start(folder, List.of(
            Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-genkeypair", "-alias", "proxy",
            "-keyalg", "EC", "-dname", "CN=localhost", "-ext", "san=ip:127.0.0.1", "-keystore", keyStore.toString(),
            "-storepass", PASSWORD)).awaitEnd(Operator.COMMAND_S);
        assertEquals(0, keytool.exitStatus(), keytool::text);
        final byte[] certificate =
            KeyStore.getInstance(keyStore.toFile(), PASSWORD.toCharArray()).getCertificate("proxy").getEncoded();
        return Files.writeString(folder.resolve("proxy.pem"), "-----BEGIN CERTIFICATE-----\n" +
            Base64.getMimeEncoder().encodeToString(certificate) + "\n-----END CERTIFICATE-----\n");
    }
}

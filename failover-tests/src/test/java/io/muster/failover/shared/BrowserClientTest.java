package io.muster.failover.shared;

import io.muster.console.local.NodeSpec;
import io.muster.console.local.ProcessKind;
import io.muster.failover.MusterProcess;
import io.muster.failover.operate.Operator;
import io.muster.node.Await;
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
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Runs the tests of the client for browsers, which are written in JavaScript. */
@OnSharedCluster
class BrowserClientTest
{
    private static final Path SCRIPTS = Path.of(System.getProperty("muster.root"), "failover-tests/src/test/js");
    private static final String COMMAND = "muster ";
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
        assertPassed(MusterProcess.start(folder,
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
            "node", "--experimental-websocket", "--test-reporter=tap",
            SCRIPTS.resolve("client-on-cluster.mjs").toString(),
            "ws://" + node.host() + ":" + node.webSocketPort() + "/", keyStore.toString()));
        try
        {
            runCommandsOf(script, cluster.operator);
            assertPassed(script);
        }
        finally
        {
            script.process().destroy();
        }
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

    private static void runCommandsOf(final MusterProcess script, final Operator operator) throws IOException
    {
        for (int index = 0; awaitCommand(script, index); index++)
        {
            operator.run(commandsOf(script).get(index));
            script.process().getOutputStream().write('\n');
            script.process().getOutputStream().flush();
        }
    }

    /** Returns false if the script has ended instead. */
    private static boolean awaitCommand(final MusterProcess script, final int index)
    {
        Await.until(Operator.COMMAND_S, () -> "the end of the script:\n" + script.text(),
            () -> !script.process().isAlive() || commandsOf(script).size() > index);
        return script.process().isAlive();
    }

    private static List<String> commandsOf(final MusterProcess script)
    {
        return script.out().lines().filter((line) -> line.startsWith(COMMAND))
            .map((line) -> line.substring(COMMAND.length())).toList();
    }

    private static void assertPassed(final MusterProcess script)
    {
        script.awaitEnd(Operator.COMMAND_S);
        assertEquals(0, script.exitStatus(), script::text);
        assertTrue(script.out().lines().anyMatch((line) -> line.matches("# pass [1-9]\\d*")), script::text);
    }
}

package io.muster.failover.node;

import io.muster.client.Client;
import io.muster.client.ClientSettings;
import io.muster.client.Player;
import io.muster.client.PlayerListener;
import io.muster.client.Refusal;
import io.muster.client.SessionNode;
import io.muster.client.Trust;
import io.muster.codecs.RefusalCode;
import io.muster.failover.MusterProcess;
import io.muster.failover.operate.Operator;
import io.muster.failover.sdk.Driver;
import io.muster.failover.sdk.GodotProject;
import io.muster.failover.sdk.Sdks;
import io.muster.failover.shared.TavernJar;
import io.muster.game.host.GameNode;
import io.muster.master.MasterNode;
import io.muster.node.Await;
import io.muster.node.process.Node;
import io.muster.node.settings.Settings;
import io.muster.operations.local.PortBlock;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The SDK and the bots against two session nodes of a cluster in this process: one with a certificate, one without. */
@Tag("nodes")
class TlsIT
{
    private static final Pattern TCP_PORT = Pattern.compile("tcpPort=(\\d+)");
    private static final int WSS_OFFSET = 34;
    private static final String PASSWORD = "changeit";
    private static final List<Throwable> FAILURES = new CopyOnWriteArrayList<>();
    private static final List<Node> NODES = new ArrayList<>();

    @TempDir
    private static Path dir;
    private static PortBlock ports;
    private static Path certificate;
    private static String securePort;
    private static String plainPort;

    @BeforeAll
    static void startCluster() throws Exception
    {
        ports = PortBlock.claim();
        createCertificate();
        final String keys = Files.setPosixFilePermissions(
            Files.writeString(dir.resolve("keys"), "00".repeat(32) + "\n"),
            PosixFilePermissions.fromString("rw-------")).toString();
        start(MasterNode::new, Map.of("master.dir", dir.resolve("master").toString(), "master.witness", "false",
            "master.usersMax", "1000", "master.lease", "600s"));
        start(GameNode::new, Map.of("node.id", "2"));
        securePort = start(io.muster.session.SessionNode::new, Map.of("node.id", "1", "session.keyFile", keys,
            "session.webSocketPort", String.valueOf(ports.port(WSS_OFFSET)),
            "session.tlsCertFile", certificate.toString(), "session.tlsKeyFile", dir.resolve("key.pem").toString()));
        plainPort = start(io.muster.session.SessionNode::new, Map.of("node.id", "3", "session.keyFile", keys));
    }

    @AfterAll
    static void stopCluster()
    {
        CloseHelper.closeAll(NODES);
        ports.close();
        assertEquals(List.of(), FAILURES);
    }

    @Test
    void shouldPlayOverTls()
    {
        final MusterProcess bots = MusterProcess.run(dir, 120, "bots", "--nodes", "127.0.0.1:" + securePort,
            "--trust", certificate.toString(), "--game", "lobby", "--players", "4", "--seconds", "3");

        assertTrue(bots.out().contains("Verdict: ok"), bots::text);
    }

    @Test
    void shouldTrustACertificateThatWindowsHasSaved() throws IOException
    {
        final Path saved = Files.writeString(dir.resolve("saved.pem"),
            "\uFEFF" + Files.readString(certificate).replace("\n", "\r\n"));

        assertEquals(RefusalCode.NONE, login("127.0.0.1:" + securePort, Trust.of(saved)));
        Files.writeString(saved, Files.readString(certificate), StandardCharsets.UTF_16);
        assertTrue(assertThrows(IOException.class, () -> Trust.of(saved)).getMessage().endsWith("as UTF-8"));
    }

    @Test
    void shouldRefuseACertificateOfAnUnknownAuthorityOrForAnotherHost() throws IOException
    {
        assertEquals(RefusalCode.CERTIFICATE_UNTRUSTED, login("127.0.0.1:" + securePort, Trust.system()));
        assertEquals(RefusalCode.CERTIFICATE_UNTRUSTED, login("localhost:" + securePort, Trust.of(certificate)));
    }

    @Test
    void shouldConnectFromCSharpOnlyWithATrustedCertificate() throws IOException
    {
        MusterProcess.assumeInstalled("dotnet");
        Sdks.assumeMono();
        final Sdks sdks = new Sdks(dir, new Operator(dir), List.of(TavernJar.writeTo(dir)), "dotnet", "mono");
        assertTrue(sdks.isBuilt("dotnet"));
        for (final String url : List.of("tls://127.0.0.1:" + securePort, "wss://127.0.0.1:" + ports.port(WSS_OFFSET)))
        {
            checkTrust(url, sdks.cSharp("cs", url, certificate.toString()), sdks.cSharp("cs", url));
            checkTrust(url, sdks.mono("csmono", url, certificate.toString()), sdks.mono("csmono", url));
        }
    }

    private static void checkTrust(final String url, final Driver trusting, final Driver wary)
    {
        try (trusting; wary)
        {
            assertEquals("", trusting.execute("ada visitor " + trusting.name() + "-" + url.substring(0, 3)), url);
            assertEquals("", trusting.execute("ada find 1"));
            assertEquals("!CERTIFICATE_UNTRUSTED", wary.execute("bob visitor cs-bob"), url);
        }
    }

    @Test
    void shouldConnectFromGodotOnlyWithATrustedCertificate(@TempDir final Path folder) throws IOException
    {
        final GodotProject godot = GodotProject.prepare(folder, TavernJar.writeTo(folder));
        final String url = "wss://127.0.0.1:" + ports.port(WSS_OFFSET);
        try (Driver trusting = godot.driver("scenario_driver", url, certificate.toString()))
        {
            assertEquals("", trusting.execute("ada visitor gd-ada"));
            assertEquals("", trusting.execute("ada find 1"));
            assertEquals("", trusting.execute("ada logout"));
        }

        // Godot prints each failed handshake among the replies.
        final String wary = GodotProject.succeed(godot.folder(),
            List.of("bash", "-c", "printf 'bob visitor gd-bob\\nbob ended\\n' | ./run scenario_driver " + url)).out();
        assertTrue(wary.contains("TLS handshake error") && wary.endsWith("CONNECTION_FAILED\n"), wary);
    }

    @Test
    void shouldNameAMismatchInBothDirections() throws IOException
    {
        assertEquals(RefusalCode.TLS_MISMATCH, login("127.0.0.1:" + securePort, null));
        assertEquals(RefusalCode.TLS_MISMATCH, login("127.0.0.1:" + plainPort, Trust.of(certificate)));
    }

    @Test
    void shouldPlayOverSecureWebSocket()
    {
        final String address = "127.0.0.1:" + ports.port(WSS_OFFSET);
        final MusterProcess bots = MusterProcess.run(dir, 120, "bots", "--nodes", "wss://" + address,
            "--trust", certificate.toString(), "--game", "lobby", "--players", "4", "--seconds", "10");

        assertTrue(bots.out().contains("Verdict: ok"), bots::text);
        assertEquals(RefusalCode.CERTIFICATE_UNTRUSTED, login("wss://" + address, null));
        assertEquals(RefusalCode.TLS_MISMATCH, login("ws://" + address, null));
    }

    /** Returns the code with which a login ends, or NONE after a Welcome. */
    private static RefusalCode login(final String endpoint, final SSLContext tls)
    {
        final ClientSettings settings = new ClientSettings();
        settings.sessionNodes = List.of(SessionNode.of(endpoint));
        settings.tls = tls;
        final AtomicReference<RefusalCode> result = new AtomicReference<>();
        try (Client client = new Client(settings))
        {
            client.player(new PlayerListener()
            {
                @Override
                public void onWelcome(final Player player, final boolean resumed)
                {
                    result.set(RefusalCode.NONE);
                }

                @Override
                public void onClosed(final Player player, final Refusal cause)
                {
                    result.set(cause.code());
                }
            }).login("ada");
            Await.until("the result of the login", () -> result.get() != null, () -> client.poll(System.nanoTime()));
        }
        return result.get();
    }

    /** Returns the TCP port of a session node. */
    private static String start(final Function<Settings, Node> nodeOf, final Map<String, String> values)
    {
        final Map<String, String> settings = new HashMap<>(values);
        settings.put("master.members", "0=127.0.0.1:" + ports.port(0));
        final Node node = nodeOf.apply(Settings.of(null, settings));
        NODES.add(0, node);
        final Matcher tcpPort = TCP_PORT.matcher(node.start(FAILURES::add));
        return tcpPort.find() ? tcpPort.group(1) : null;
    }

    private static void createCertificate() throws Exception
    {
        final Path file = dir.resolve("node.p12");
        final MusterProcess keytool = MusterProcess.start(dir, List.of(
            Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-genkeypair", "-alias", "node",
            "-keyalg", "EC", "-dname", "CN=node", "-ext", "san=ip:127.0.0.1", "-keystore", file.toString(),
            "-storepass", PASSWORD)).awaitEnd(120);
        assertEquals(0, keytool.exitStatus(), keytool::text);
        final KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        certificate = writePem("cert.pem", "CERTIFICATE", store.getCertificate("node").getEncoded());
        writePem("key.pem", "PRIVATE KEY", store.getKey("node", PASSWORD.toCharArray()).getEncoded());
    }

    private static Path writePem(final String name, final String kind, final byte[] bytes) throws IOException
    {
        return Files.writeString(dir.resolve(name), "-----BEGIN " + kind + "-----\n" +
            Base64.getMimeEncoder(64, new byte[]{ '\n' }).encodeToString(bytes) + "\n-----END " + kind + "-----\n");
    }
}

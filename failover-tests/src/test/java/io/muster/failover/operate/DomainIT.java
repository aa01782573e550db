package io.muster.failover.operate;

import io.muster.node.Await;
import io.muster.node.status.HttpCaller;
import io.muster.node.tls.PemFile;
import io.muster.operations.local.PortBlock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** {@code muster serve --domain} with an authority on loopback. */
@Tag("operators")
@Tag("server")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class DomainIT
{
    private static final int PUBLIC = 34;
    private static final int STATUS = 95;
    private static final String ALERT = "MusterRenewalFailed";
    private static final HttpCaller HTTP = HttpCaller.of(30_000);

    private final PortBlock ports = PortBlock.claim();
    private final String address = "://localhost:" + ports.port(PUBLIC) + "/";

    @TempDir
    private Path folder;
    private Pebble pebble;
    private OperatedServer server;

    @BeforeEach
    void prepare() throws IOException
    {
        pebble = new Pebble(folder);
        server = new OperatedServer(folder);
        Files.writeString(Files.createDirectories(folder.resolve("page")).resolve("index.html"), "the page");
    }

    @AfterEach
    void stop()
    {
        try
        {
            server.close();
        }
        finally
        {
            pebble.close();
            ports.close();
        }
    }

    @Test
    void shouldGetACertificateServeTheGameAndOrderNothingAtARestart() throws IOException
    {
        pebble.start((int)TimeUnit.DAYS.toSeconds(90));
        try (ServerSocket taken = takePort80())
        {
            assertEquals(3, start().awaitEnd());
            assertTrue(server.log().contains("M0110 TCP port " + taken.getLocalPort()), server::log);
            assertFalse(Files.exists(server.operator.data()));
        }

        start().awaitReady();
        final X509Certificate first = served();
        expectTheGame();
        expectARedirect();
        server.down();

        try (ServerSocket taken = takePort80())
        {
            start().awaitReady();
            awaitAlert(true);
            assertTrue(server.log().contains("M0110 TCP port " + taken.getLocalPort()), server::log);
        }
        awaitAlert(false);
        expectARedirect();
        assertEquals(first, served());
        assertEquals(1, pebble.orders());
    }

    private ServerSocket takePort80() throws IOException
    {
        return new ServerSocket(pebble.challengePort(), 1, InetAddress.getByName("127.0.0.1"));
    }

    private void expectTheGame() throws IOException
    {
        Await.until(Operator.COMMAND_S, server::log, () -> isIssued(served()));
        assertEquals("the page",
            HTTP.withTrust(PemFile.trusting("test", pebble.rootFile())).send("https" + address, Map.of(), null).text());
        server.operator.run("bots --trust root.pem --players 4 --seconds 2");
        final String token = Files.readString(server.operator.data().resolve("conf/status.token")).strip();
        final String metrics = HTTP.send("http://127.0.0.1:" + ports.port(STATUS) + "/metrics",
            Map.of("Authorization", "Bearer " + token), null).text();
        assertTrue(metrics.matches("(?s).*\nmuster_session_datagrams_received_total\\S* [1-9].*"), metrics);
    }

    private void expectARedirect() throws IOException
    {
        try (Socket socket = new Socket("127.0.0.1", pebble.challengePort()))
        {
            socket.getOutputStream()
                .write("GET /room/a%20b?c=1 HTTP/1.1\r\nHost: other\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            final String reply = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            assertTrue(reply.startsWith("HTTP/1.1 308 "), reply);
            assertTrue(reply.contains("\r\nLocation: https" + address + "room/a%20b?c=1\r\n"), reply);
        }
    }

    @Test
    void shouldWaitForItsNameRenewAndKeepItsCertificateWhileTheAuthorityIsAway() throws Exception
    {
        pebble.start(20);
        pebble.resolveNames(false);
        start().awaitReady();
        awaitAlert(true);
        assertTrue(server.log().matches("(?s).*M1210 no certificate .* must lead to this server.*"), server::log);
        pebble.resolveNames(true);
        awaitAlert(false);

        Await.until(Operator.COMMAND_S, server::log, () -> isIssued(served()));
        final X509Certificate first = served();
        Await.until(Operator.COMMAND_S, server::log, () -> !served().equals(first));

        pebble.stop();
        awaitAlert(true);
        final Path file = server.operator.data().resolve("acme/certificate.pem");
        final X509Certificate last = PemFile.read(file).certificates().get(0);
        Await.until(Operator.COMMAND_S, server::log,
            () -> server.log().split("M1210 no renewal .* cannot be reached").length > 2 && served().equals(last));
        assertTrue(isIssued(last));

        pebble.start((int)TimeUnit.DAYS.toSeconds(6));
        awaitAlert(false);
        Await.until(Operator.COMMAND_S, server::log, () -> !served().equals(last));
        expectTheGame();
    }

    private OperatedServer start()
    {
        return server.start("--domain LocalHost --domain play.example " + pebble.options() + " --first-port " +
            ports.port(0) + " --set session.webSocketPort=" + ports.port(PUBLIC) + " --set server.pageDir=page");
    }

    private void awaitAlert(final boolean isRaised)
    {
        Await.until(Operator.COMMAND_S, server::log,
            () -> server.operator.execute("status --json").out().contains(ALERT) == isRaised);
    }

    private static boolean isIssued(final X509Certificate certificate)
    {
        return certificate.getIssuerX500Principal().getName().contains("Pebble");
    }

    /** Returns the certificate of the public port, even if it is a placeholder or has expired. */
    private X509Certificate served()
    {
        try
        {
            final SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[]{ new AnyCertificate() }, null);
            try (SSLSocket socket = (SSLSocket)context.getSocketFactory().createSocket("127.0.0.1", ports.port(PUBLIC)))
            {
                return (X509Certificate)socket.getSession().getPeerCertificates()[0];
            }
        }
        catch (final IOException | GeneralSecurityException ex)
        {
            throw new UncheckedIOException(new IOException(server.log(), ex));
        }
    }

    private static final class AnyCertificate implements X509TrustManager
    {
        @Override
        public void checkClientTrusted(final X509Certificate[] chain, final String type)
        {
        }

        @Override
        public void checkServerTrusted(final X509Certificate[] chain, final String type)
        {
        }

        @Override
        public X509Certificate[] getAcceptedIssuers()
        {
            return new X509Certificate[0];
        }
    }
}

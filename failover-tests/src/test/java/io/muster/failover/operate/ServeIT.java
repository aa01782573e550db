package io.muster.failover.operate;

import io.muster.failover.MusterProcess;
import io.muster.node.Await;
import io.muster.node.status.HttpCaller;
import io.muster.node.status.HttpCaller.HttpReply;
import io.muster.node.tls.PemFile;
import io.muster.operations.local.PortBlock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** One process of {@code muster serve}, as its operator and browsers see it. */
@Tag("operators")
@Tag("server")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class ServeIT
{
    private static final int PUBLIC = 34;
    private static final int STATUS = 95;
    private static final HttpCaller HTTP = HttpCaller.of(30_000).withReplyBytesMax(8 << 20);

    private final PortBlock ports = PortBlock.claim();
    private final String options = "--first-port " + ports.port(0);

    @TempDir
    private Path folder;
    private OperatedServer server;
    private Operator operator;

    @BeforeEach
    void prepare() throws IOException
    {
        server = new OperatedServer(folder);
        operator = server.operator;
    }

    @AfterEach
    void stop()
    {
        server.close();
        ports.close();
    }

    @Test
    void shouldTakeTheCommandsOfOperatorsAndKeepItsDataThroughAStopAndAKill() throws IOException
    {
        Files.writeString(Files.createDirectories(operator.data()).resolve("muster.conf"), "master.grace = 17s");
        server.start(options).awaitReady();
        final HeroAccount hero = new HeroAccount(operator);
        hero.earnACoin();
        operator.whilePlayersPlay(8, List.of("connect-four"), this::runCommands);
        expectOnePageOfMetrics();
        expectRefusals();

        server.down();
        operator.expectError(3, "M0204", "status");
        operator.expectError(3, "M1201", "up " + options);
        server.start(options).awaitReady();
        hero.earnACoin();
        assertTrue(server.log().matches("(?s).*M0142 master.grace is 17s[^;]*; the values of the log.*"), server::log);
        server.kill();
        server.start(options).awaitReady();

        assertEquals(2, hero.coins());
    }

    private void runCommands()
    {
        assertTrue(operator.run("settings list").matches("(?s).*master.grace +17s.*"));
        assertTrue(operator.run("status").contains("this server at ws://127.0.0.1:" + ports.port(PUBLIC)));
        Stream.of("status --json", "top --once", "nodes", "users", "instances", "find instances", "crashes", "events",
            "operations", "audit", "snapshot", "upgrade status", "token list", "store status", "queue list",
            "match status", "area", "leaderboard list", "asset list", "reports", "backup run --to backups",
            "settings set master.grace 18s --yes", "settings set master.guildsMax 9000 --yes").forEach(operator::run);
        assertTrue(operator.runRemote("nodes").contains("world"));
        Stream.of("restart game-1 --yes", "stop game-1 --yes", "start game-1", "roll --all --yes")
            .forEach((command) -> operator.expectError(4, "M1203", command));
    }

    private void expectOnePageOfMetrics() throws IOException
    {
        final String token = Files.readString(operator.data().resolve("conf/status.token")).strip();
        final String metrics =
            HTTP.send(url(STATUS, "/metrics"), Map.of("Authorization", "Bearer " + token), null).text();
        for (final String node : List.of("master-0", "session-1", "game-1", "match-1", "world-1"))
        {
            assertTrue(metrics.contains("muster_ready{kind=\"" + node.split("-")[0] + "\",node=\"" + node + "\"} 1"));
        }
        assertTrue(metrics.contains("muster_logins_failed_total{kind=\"admin\""), metrics);
        assertEquals(1, metrics.lines().filter((line) -> line.startsWith("process_cpu_seconds_total")).count());
        assertEquals(401, get(STATUS, "/metrics").status());
        assertEquals("ready\n", get(STATUS, "/readyz").text());
    }

    private void expectRefusals() throws IOException
    {
        final String before = Files.readString(operator.data().resolve("cluster.json"));
        try (OperatedServer second = new OperatedServer(folder))
        {
            assertEquals(3, second.start(options).awaitEnd());
            assertTrue(second.log().contains("M0112"), second::log);
            assertEquals(3, second.start(options + " --data other").awaitEnd());
            assertTrue(second.log().contains("M0110"), second::log);
        }
        assertFalse(Files.exists(folder.resolve("other")));
        assertEquals(before, Files.readString(operator.data().resolve("cluster.json")));
    }

    @Test
    void shouldServeThePageTheReadApiAndPlayersOnOnePortAndPruneItsBackups() throws IOException
    {
        final byte[] large = new byte[5 << 20];
        new Random(1).nextBytes(large);
        Files.write(Files.createDirectories(folder.resolve("page")).resolve("large.bin"), large);
        Files.writeString(folder.resolve("page/index.html"), "the page");
        server.start(options + " --set server.pageDir=page --set server.backupInterval=1s --set server.backupsKept=1")
            .awaitReady();

        assertEquals("the page", get(PUBLIC, "/").text());
        assertArrayEquals(large, get(PUBLIC, "/large.bin").body());
        assertEquals("{\"players\":0,\"instances\":0}\n", get(PUBLIC, "/v1/counts").text());
        assertEquals(404, get(PUBLIC, "/%2e%2e/data/conf/admin.token").status());
        expectAWebSocketAfterARequest();
        operator.run("bots --nodes ws://127.0.0.1:" + ports.port(PUBLIC) + "/ --players 4 --seconds 2");

        Await.until(Operator.COMMAND_S, server::log, () -> server.log().contains("backup: Deleted "));
        server.down();
        operator.run("backup verify --to data/backups");
        assertTrue(server.log().matches("(?s).*backup: databases \\S*accounts.db, \\S*store.db.*"), server::log);
    }

    /** A proxy may use a connection of its pool for a WebSocket. */
    private void expectAWebSocketAfterARequest() throws IOException
    {
        try (Socket socket = new Socket("127.0.0.1", ports.port(PUBLIC)))
        {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            final StringBuilder reply = new StringBuilder();
            while (!reply.toString().endsWith("the page"))
            {
                reply.append((char)socket.getInputStream().readNBytes(1)[0]);
            }
            socket.getOutputStream().write(("GET / HTTP/1.1\r\nHost: a\r\nUpgrade: websocket\r\n" +
                "Connection: Upgrade\r\n" +
                "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Version: 13\r\n\r\n")
                .getBytes(StandardCharsets.US_ASCII));
            assertEquals("HTTP/1.1 101", new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII));
        }
    }

    @ParameterizedTest
    @CsvSource({ "false, by BoringSSL", "true, by the JDK" })
    void shouldEncryptThePublicPort(final boolean lacksLibrary, final String library) throws IOException
    {
        MusterProcess.assumeInstalled("openssl");
        assertEquals(0, MusterProcess.start(folder, List.of(("openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=a " +
            "-addext subjectAltName=IP:127.0.0.1 -keyout key.pem -out cert.pem").split(" ")))
            .awaitEnd(60).exitStatus());
        Files.writeString(Files.createDirectories(folder.resolve("page")).resolve("index.html"), "the page");
        server.start("-Dio.netty.handler.ssl.noOpenSsl=" + lacksLibrary, options + " --set server.pageDir=page" +
            " --set session.tlsCertFile=cert.pem --set session.tlsKeyFile=key.pem").awaitReady();
        final String status = operator.execute("status").out();
        assertTrue(status.contains(library), status);

        final HttpCaller https = HTTP.withTrust(PemFile.trusting("test", folder.resolve("cert.pem")));
        final String address = "://127.0.0.1:" + ports.port(PUBLIC) + "/";
        assertEquals("the page", https.send("https" + address, Map.of(), null).text());
        assertTrue(https.send("https" + address + "v1/counts", Map.of(), null).isOk());
        assertEquals(400, get(PUBLIC, "/").status());
        operator.run("bots --nodes wss" + address + " --trust cert.pem --players 4 --seconds 2");
    }

    private HttpReply get(final int offset, final String path) throws IOException
    {
        return HTTP.send(url(offset, path), Map.of(), null);
    }

    private String url(final int offset, final String path)
    {
        return "http://127.0.0.1:" + ports.port(offset) + path;
    }
}

package io.muster.failover.operate;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.muster.failover.MusterProcess;
import io.muster.node.Await;
import io.muster.node.status.HttpCaller;
import io.muster.node.tls.PemFile;
import io.muster.operations.local.PortBlock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import static io.muster.node.text.PlainJson.JSON;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The alerts of one server, in its commands, its metrics, its notifications, and its console behind a proxy. */
@Tag("browser")
@Tag("server")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class ServerAlertsIT
{
    private static final int PUBLIC = 34;
    private static final int ADMIN = 90;
    private static final int STATUS = 95;
    private static final HttpCaller HTTP = HttpCaller.of(30_000);
    private static final List<String> RAISED = List.of("MusterCertificate", "MusterDiskLow", "MusterProxyUnlisted");

    private final List<JsonNode> posted = new CopyOnWriteArrayList<>();
    private final AtomicInteger attempts = new AtomicInteger();

    @TempDir
    private Path folder;

    @Test
    void shouldShowAndSendTheSameAlerts() throws IOException
    {
        MusterProcess.assumeInstalled("openssl");
        final ExecutorService threads = Executors.newCachedThreadPool();
        final HttpServer outside = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        final String url = "http://127.0.0.1:" + outside.getAddress().getPort();
        try (PortBlock ports = PortBlock.claim(); OperatedServer server = new OperatedServer(folder))
        {
            outside.setExecutor(threads);
            outside.createContext("/hook/SECRET", this::receive);
            outside.createContext("/admin/", (exchange) -> forward(exchange, ports.port(ADMIN)));
            outside.start();
            startWithThreeProblems(server, ports, url + "/hook/SECRET");

            expectInCommandsAndMetrics(server.operator, ports);
            expectNotifications(server);
            expectInConsole(url + "/admin/", Files.readString(folder.resolve("data/conf/admin.token")).strip());
        }
        finally
        {
            outside.stop(0);
            threads.shutdownNow();
        }
    }

    private void startWithThreeProblems(final OperatedServer server, final PortBlock ports, final String webhook)
        throws IOException
    {
        assertEquals(0, MusterProcess.start(folder, List.of(("openssl req -x509 -newkey rsa:2048 -nodes -days 3 " +
            "-subj /CN=a -addext subjectAltName=IP:127.0.0.1 -keyout key.pem -out cert.pem").split(" ")))
            .awaitEnd(60).exitStatus());
        final long lowMib = Math.min(1 << 20, folder.toFile().getUsableSpace() * 2 / 3 >> 20);
        server.start("--first-port " + ports.port(0) + " --set session.tlsCertFile=cert.pem" +
            " --set session.tlsKeyFile=key.pem --set master.diskLow=" + lowMib + "m --set mail.url=print" +
            " --set server.alertMail=ada@example.com --set server.alertWebhook=" + webhook).awaitReady();
        HTTP.withTrust(PemFile.trusting("test", folder.resolve("cert.pem")))
            .send("https://127.0.0.1:" + ports.port(PUBLIC) + "/", Map.of("X-Forwarded-For", "192.0.2.7"), null);
    }

    private void expectInCommandsAndMetrics(final Operator operator, final PortBlock ports) throws IOException
    {
        final String text = operator.run("status");
        final JsonNode json = JSON.readTree(operator.run("status --json"));
        final String token = Files.readString(folder.resolve("data/conf/status.token")).strip();
        final String metrics = HTTP.send("http://127.0.0.1:" + ports.port(STATUS) + "/metrics",
            Map.of("Authorization", "Bearer " + token), null).text();

        assertEquals(RAISED, json.path("alerts").findValuesAsText("name").stream().sorted().toList());
        Stream.of("Disk: ", "Backups: ", "Certificate: valid until ")
            .forEach((fact) -> assertTrue(text.contains("\n" + fact), text));
        for (final String name : RAISED)
        {
            assertTrue(text.contains("lert " + name + ": "), text);
            assertTrue(metrics.contains("alert=\"" + name + "\"} 1"), name);
            Await.until(Operator.COMMAND_S, () -> name, () -> operator.runRemote("status").contains(name));
        }
    }

    private void expectNotifications(final OperatedServer server)
    {
        Await.until(Operator.COMMAND_S, posted::toString,
            () -> posted.stream().map((body) -> body.path("alert").asText()).toList().containsAll(RAISED) &&
            RAISED.stream().allMatch(server.log()::contains));

        for (final String name : RAISED)
        {
            assertEquals(1, posted.stream().filter((body) -> body.path("alert").asText().equals(name)).count());
            assertEquals(1, server.log().lines()
                .filter((line) -> line.contains("ada@example.com") && line.contains(name)).count(), server::log);
        }
        assertTrue(server.log().contains("to the webhook: the reply has the status 503"), server::log);
        assertFalse(server.log().contains("SECRET"), server::log);
    }

    private static void expectInConsole(final String url, final String token)
    {
        try (Chromium browser = new Chromium(); ConsoleTab tab = browser.open(url).signIn(token))
        {
            RAISED.forEach((name) -> tab.expect(".todo", name));
            tab.expect(".reported", "Backups[\\s\\S]*Certificate[\\s\\S]*Disk").check("server");
            assertEquals(0, tab.page.locator(".lanes, .may-lose, nav [href='#/drills']").count());
            for (final String page : List.of("masters", "nodes/game-1"))
            {
                tab.open(page).expect("h1", "Masters|Nodes");
                assertEquals(0, tab.page.locator("[data-do=stop], [data-do=restart], [data-do=replace], " +
                    "[data-do=demote], [data-do=drain]").count(), page);
            }
            tab.open("api").expect(".cli", "/admin/v1/cluster");
        }
    }

    /** Refuses the first request. */
    private void receive(final HttpExchange exchange) throws IOException
    {
        final JsonNode body = JSON.readTree(exchange.getRequestBody());
        final boolean isTaken = attempts.getAndIncrement() > 0 && posted.add(body);
        exchange.sendResponseHeaders(isTaken ? 204 : 503, -1);
        exchange.close();
    }

    /** A proxy that removes the prefix, and passes streams on without a delay. */
    private static void forward(final HttpExchange exchange, final int port) throws IOException
    {
        final HttpURLConnection target = (HttpURLConnection)URI.create("http://127.0.0.1:" + port +
            exchange.getRequestURI().toString().substring("/admin".length())).toURL().openConnection();
        target.setRequestMethod(exchange.getRequestMethod());
        exchange.getRequestHeaders().forEach((name, values) -> target.setRequestProperty(name, values.get(0)));
        final int status = target.getResponseCode();
        Stream.of("Content-Type", "Content-Encoding", "Content-Security-Policy", "Set-Cookie", "X-Muster-Console")
            .filter((name) -> target.getHeaderField(name) != null)
            .forEach((name) -> exchange.getResponseHeaders().set(name, target.getHeaderField(name)));
        exchange.sendResponseHeaders(status, 0);
        try (exchange; InputStream in = status < 400 ? target.getInputStream() : target.getErrorStream())
        {
            final byte[] part = new byte[8_192];
            for (int length = in.read(part); length >= 0; length = in.read(part))
            {
                exchange.getResponseBody().write(part, 0, length);
                exchange.getResponseBody().flush();
            }
        }
    }
}

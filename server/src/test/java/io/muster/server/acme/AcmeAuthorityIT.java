package io.muster.server.acme;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import io.muster.server.acme.Authority.OrderException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The replies that Pebble, the authority of the long tests, never sends. */
@Tag("operators")
class AcmeAuthorityIT
{
    private HttpServer server;
    private String origin;
    private KeyPair key;
    private AcmeAuthority authority;

    @BeforeEach
    void start() throws IOException, GeneralSecurityException
    {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.start();
        origin = "http://127.0.0.1:" + server.getAddress().getPort();
        reply("/dir", 200, "json", "{'newAccount':'" + origin + "/account','renewalInfo':'" + origin + "/renewal'," +
            "'newOrder':'" + origin + "/order','newNonce':'" + origin + "/dir'}");
        key = KeyFiles.newKey();
        authority = new AcmeAuthority(
            new AcmeSettings(List.of("a.example"), URI.create(origin + "/dir"), null, 80, Path.of("unused")),
            new HashMap<>(), (line) -> {});
    }

    @AfterEach
    void stop()
    {
        server.stop(0);
    }

    @ParameterizedTest
    @CsvSource({ "429, problem+json, too many", "503, xml, HTTP 503" })
    void shouldReportTheRetryAfterOfARefusal(final int status, final String type, final String expected)
    {
        reply("/account", status, type, "{'type':'urn:ietf:params:acme:error:rateLimited','detail':'too many'}");

        final OrderException refusal = assertThrows(OrderException.class, () -> authority.order(key, key, null));

        assertEquals(expected, refusal.getMessage());
        assertEquals(Instant.parse("2030-01-01T00:00:00Z"), refusal.retryAfter);
    }

    @Test
    void shouldChooseATimeInTheSuggestedWindow()
    {
        final Instant start = Instant.parse("2030-02-01T00:00:00Z");
        final Instant end = start.plus(Duration.ofDays(2));
        final X509Certificate certificate = TestCertificates.of(key, start, Duration.ofDays(90));
        assertEquals(Optional.empty(), authority.suggestedRenewal(key, certificate));
        reply("/renewal/AQID.AQ", 200, "json", "{'suggestedWindow':{'start':'" + start + "','end':'" + end + "'}}");

        final Instant time = authority.suggestedRenewal(key, certificate).orElseThrow();

        assertTrue(time.isAfter(start) && time.isBefore(end), time::toString);
    }

    @Test
    void shouldNameTheReplacedCertificateAndOrderWithoutItAfterARefusal()
    {
        final List<String> replaced = new CopyOnWriteArrayList<>();
        reply("/account", 201, "json", "{'status':'valid'}");
        server.createContext("/order", (exchange) ->
        {
            final ObjectMapper json = new ObjectMapper();
            final String payload = json.readTree(exchange.getRequestBody()).path("payload").asText();
            replaced.add(json.readTree(Base64.getUrlDecoder().decode(payload)).path("replaces").asText());
            exchange.getResponseHeaders().add("Content-Type", "application/problem+json");
            exchange.getResponseHeaders().add("Replay-Nonce", "AAAA");
            exchange.sendResponseHeaders(409, 0);
            exchange.getResponseBody().write(json.writeValueAsBytes(
                Map.of("type", "urn:ietf:params:acme:error:alreadyReplaced", "detail", "no " + replaced.size())));
            exchange.close();
        });
        final X509Certificate old = TestCertificates.of(key, Instant.EPOCH, Duration.ofDays(90));

        assertEquals("no 2", assertThrows(OrderException.class, () -> authority.order(key, key, old)).getMessage());
        assertEquals(List.of("AQID.AQ", ""), replaced);
    }

    private void reply(final String path, final int status, final String type, final String json)
    {
        server.createContext(path, (exchange) ->
        {
            final byte[] body = json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/" + type);
            exchange.getResponseHeaders().add("Replay-Nonce", "AAAA");
            exchange.getResponseHeaders().add("Location", origin + path);
            exchange.getResponseHeaders().add("Retry-After", "Tue, 01 Jan 2030 00:00:00 GMT");
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
    }
}

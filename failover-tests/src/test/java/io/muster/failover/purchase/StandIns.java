package io.muster.failover.purchase;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.muster.node.status.HttpHeaders;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The APIs of Apple and Google and a studio's own host on loopback, with the file that names them. */
final class StandIns implements AutoCloseable
{
    static final String SECRET = "a-secret-of-the-studio";
    /** The token of a purchase of which Google refunds two items. */
    static final String IN_PART = "in-part";
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String GOOGLE = "/google/androidpublisher/v3/applications/com.example.game/";

    /** By path, what a store knows. Apple's transactions are signed when they are read. */
    final Map<String, ObjectNode> known = new ConcurrentHashMap<>();
    /** The acknowledgements, and the requests to the studio's host. */
    final List<String> received = new CopyOnWriteArrayList<>();
    final List<String> refunded = new CopyOnWriteArrayList<>();
    volatile AppleChain chain = new AppleChain(AppleChain.OF_STORE);
    volatile boolean isAway;
    /** A header of each reply, or null. */
    volatile String retryAfter;

    private final KeyPair appleKey = AppleChain.newKey("EC");
    private final KeyPair googleKey = AppleChain.newKey("RSA");
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    StandIns() throws Exception
    {
        server.createContext("/", this::serve);
        server.start();
    }

    /** Writes the operator's file with the keys beside it. */
    Path write(final Path folder, final boolean acceptsSandbox) throws IOException
    {
        final String url = "http://127.0.0.1:" + server.getAddress().getPort();
        Files.write(folder.resolve("root.cer"), chain.root);
        secret(folder.resolve("apple.p8"), pemOf(appleKey));
        secret(folder.resolve("google.json"), JSON.createObjectNode().put("private_key", pemOf(googleKey))
            .put("client_email", "game@example.com").put("token_uri", url + "/token").toString());
        return secret(folder.resolve("secrets.json"), """
            { "hosts": { "crm": { "url": "URL/crm/", "headers": { "Authorization": "Bearer SECRET" } } },
              "apple": { "bundleId": "com.example.game", "issuerId": "studio", "keyId": "K1", "keyFile": "apple.p8",
                "rootFile": "root.cer", "url": "URL/Production", "sandboxUrl": "URL/Sandbox" },
              "google": { "packageName": "com.example.game", "keyFile": "google.json", "url": "URL/google" },
              "acceptsSandbox": FLAG }
            """.replace("FLAG", String.valueOf(acceptsSandbox)).replace("URL", url).replace("SECRET", SECRET));
    }

    static Path secret(final Path file, final String text) throws IOException
    {
        return Files.setPosixFilePermissions(
            Files.writeString(file, text), PosixFilePermissions.fromString("rw-------"));
    }

    private static String pemOf(final KeyPair key)
    {
        return "-----BEGIN PRIVATE KEY-----\n" + Base64.getMimeEncoder().encodeToString(key.getPrivate().getEncoded()) +
            "\n-----END PRIVATE KEY-----\n";
    }

    /** Returns the new transaction, to change it. */
    ObjectNode sellAtApple(final String environment, final String id)
    {
        return known.computeIfAbsent("/" + environment + "/inApps/v1/transactions/" + id, (path) ->
            JSON.createObjectNode().put("transactionId", id).put("originalTransactionId", id).put("type", "Consumable")
            .put("bundleId", "com.example.game").put("productId", "gems").put("quantity", 2)
            .put("environment", environment));
    }

    ObjectNode sellAtGoogle(final String token, final String state)
    {
        final ObjectNode purchase = JSON.createObjectNode().put("orderId", "GPA." + token);
        purchase.putObject("purchaseStateContext").put("purchaseState", state);
        purchase.putArray("productLineItem").addObject().put("productId", "gems").putObject("productOfferDetails")
            .put("quantity", 3);
        known.put(GOOGLE + "purchases/productsv2/tokens/" + token, purchase);
        return purchase;
    }

    private void serve(final HttpExchange exchange) throws IOException
    {
        try (exchange)
        {
            final String body = new String(exchange.getRequestBody().readAllBytes(),
                HttpHeaders.charsetOf(String.valueOf(exchange.getRequestHeaders().getFirst("Content-Type"))));
            final String path = exchange.getRequestURI().getRawPath();
            final String token = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
            final Object reply = isAway ? 503 : path.startsWith("/crm") ? serveStudio(exchange, token, body) :
                path.equals("/token") || path.startsWith(GOOGLE) ? serveGoogle(exchange, token, body) :
                serveApple(path, SignedJWT.parse(token.substring("Bearer ".length())), body);
            Optional.ofNullable(retryAfter).ifPresent((it) -> exchange.getResponseHeaders().add("Retry-After", it));
            exchange.sendResponseHeaders(reply instanceof Integer status ? status : 200, 0);
            exchange.getResponseBody().write(reply.toString().getBytes(UTF_8));
        }
        catch (final Exception ex)
        {
            throw new IOException(ex);
        }
    }

    /** Quotes its secret, as error pages do. */
    private Object serveStudio(final HttpExchange exchange, final String token, final String body)
    {
        final String path = exchange.getRequestURI().getRawPath();
        received.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + " " + token + " " + body);
        exchange.getResponseHeaders().add("Location", "/crm/elsewhere");
        return path.endsWith("moved") ? 307 : path.endsWith("long") ? "x".repeat(20_000) :
            exchange.getRequestHeaders().containsKey("Idempotency-Key") ? "you sent " + token : 400;
    }

    /** Lists one refund on each page. */
    private Object serveGoogle(final HttpExchange exchange, final String token, final String body) throws Exception
    {
        final String path = exchange.getRequestURI().getRawPath();
        if (path.equals("/token"))
        {
            return SignedJWT.parse(body.split("assertion=")[1])
                .verify(new RSASSAVerifier((RSAPublicKey)googleKey.getPublic())) ?
                JSON.createObjectNode().put("access_token", "granted").put("expires_in", 3_600) : 400;
        }
        if (token.equals("Bearer granted") && path.contains("/orders/"))
        {
            final String order = exchange.getRequestURI().toString().substring(GOOGLE.length());
            received.add(exchange.getRequestMethod() + " " + order);
            return JSON.createObjectNode().put("state",
                received.contains("POST " + order + ":refund?revoke=true") ? "REFUNDED" : "PROCESSED");
        }
        if (!token.equals("Bearer granted") || !path.endsWith("voidedpurchases"))
        {
            return token.equals("Bearer granted") ? lookUp(path, ":acknowledge") : 401;
        }
        final String query = exchange.getRequestURI().getQuery();
        final int index = query.startsWith("token=") ? Integer.parseInt(query.split("[=&]")[1]) : 0;
        final ObjectNode page = JSON.createObjectNode();
        if (index < refunded.size())
        {
            final ObjectNode entry = page.putArray("voidedPurchases").addObject()
                .put("purchaseToken", refunded.get(index)).put("voidedTimeMillis", "1800000000000");
            if (refunded.get(index).equals(IN_PART) && query.contains("includeQuantityBasedPartialRefund=true"))
            {
                entry.put("voidedQuantity", 2);
            }
            page.putObject("tokenPagination").put("nextPageToken", Integer.toString(index + 1));
        }
        return page;
    }

    private Object serveApple(final String path, final SignedJWT token, final String body) throws Exception
    {
        if (!token.verify(new ECDSAVerifier((ECPublicKey)appleKey.getPublic())) ||
            !token.getJWTClaimsSet().getAudience().contains("appstoreconnect-v1"))
        {
            return 401;
        }
        if (!path.endsWith("notifications/history"))
        {
            final Object found = lookUp(path, "/finish");
            return found instanceof ObjectNode it ?
                JSON.createObjectNode().put("signedTransactionInfo", chain.sign(it)) : found;
        }
        final ObjectNode page = JSON.createObjectNode().put("hasMore", false);
        for (final String id : body.contains("\"REFUND\"") ? refunded : List.<String>of())
        {
            final ObjectNode transaction = known.get(path.replace("notifications/history", "transactions/" + id));
            if (transaction != null)
            {
                final ObjectNode notice = JSON.createObjectNode();
                notice.putObject("data").put("signedTransactionInfo", chain.sign(transaction));
                page.withArray("notificationHistory").addObject().put("signedPayload", chain.sign(notice));
            }
        }
        return page;
    }

    private Object lookUp(final String path, final String ofAcknowledgement)
    {
        if (path.endsWith(ofAcknowledgement))
        {
            received.add(path.substring(path.indexOf(path.contains("tokens/") ? "products/" : "transactions/")));
            return "{}";
        }
        return known.containsKey(path) ? known.get(path) : 404;
    }

    @Override
    public void close()
    {
        server.stop(0);
    }
}

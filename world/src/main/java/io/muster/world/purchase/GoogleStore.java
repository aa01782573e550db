package io.muster.world.purchase;

import com.fasterxml.jackson.databind.JsonNode;
import com.nimbusds.jwt.JWTClaimsSet;
import io.muster.node.status.HttpCaller.HttpReply;
import io.muster.world.purchase.InvalidReceipt.Finding;
import io.muster.world.purchase.StoreApi.Endpoint;
import org.agrona.concurrent.EpochClock;

import java.io.IOException;
import java.security.PrivateKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The Google Play Developer API for one-time products. A proof is a purchase token. */
public final class GoogleStore implements Seller
{
    /** The store lists voided purchases for 30 days. */
    private static final long KEPT_MS = TimeUnit.DAYS.toMillis(29);

    private final GoogleApp app;
    private final JsonNode account;
    private final PrivateKey key;
    private final boolean acceptsSandbox;
    private final EpochClock clock;
    private final StoreApi api;
    private String token;
    private long tokenEndMs;

    /** An entry of the operator's file. The URL is null unless a test has a store of its own. */
    public record GoogleApp(String packageName, String keyFile, String url)
    {
        public GoogleApp
        {
            url = Objects.requireNonNullElse(url, "https://androidpublisher.googleapis.com");
        }
    }

    /**
     * @param account the key file of a service account.
     * @throws IllegalArgumentException if the key is unusable.
     */
    public GoogleStore(
        final GoogleApp app, final JsonNode account, final boolean acceptsSandbox, final EpochClock clock)
    {
        this.app = app;
        this.account = account;
        this.acceptsSandbox = acceptsSandbox;
        this.clock = clock;
        api = new StoreApi(clock);
        key = StoreApi.keyOf("RSA", account.path("private_key").asText());
    }

    /** The URL names the app, so the token of another app is unknown. */
    @Override
    public Sale verify(final String proof) throws IOException
    {
        InvalidReceipt.unless(proof.matches("\\w[\\w.-]*"), Finding.UNWANTED, "the proof is not a purchase token");
        final HttpReply reply = send(Endpoint.PURCHASE, "purchases/productsv2/tokens/" + proof, null);
        // The same status tells of a wrong packageName, which must not make a client drop its receipt.
        InvalidReceipt.unless(!StoreApi.isUnknown(reply) || reply.text().contains("applicationNotFound"),
            Finding.UNKNOWN, "Google Play has no such purchase");
        final JsonNode it = StoreApi.jsonOf(reply);
        final String state = it.at("/purchaseStateContext/purchaseState").asText();
        final boolean isSandbox = it.has("testPurchaseContext");
        final Map<String, Integer> products = new LinkedHashMap<>();
        it.path("productLineItem").forEach((item) -> products.merge(
            item.path("productId").asText(), item.at("/productOfferDetails/quantity").asInt(1), Integer::sum));
        InvalidReceipt.unless(!state.equals("CANCELLED"), Finding.REFUNDED, "the purchase is cancelled or refunded");
        InvalidReceipt.unless(acceptsSandbox || !isSandbox, Finding.UNWANTED, "the purchase is of the sandbox");
        InvalidReceipt.unless(!products.isEmpty(), Finding.UNWANTED, "the purchase has no product");
        final String first = products.keySet().iterator().next();
        final Sale sale = new Sale(StoreName.GOOGLE, it.path("orderId").asText(idWithoutOrder(proof)), first,
            products.remove(first), isSandbox, keyOf(proof), proof, it.path("obfuscatedExternalAccountId").asText(""),
            products);
        if (!state.equals("PURCHASED"))
        {
            throw new PendingPayment(sale);
        }
        return sale;
    }

    /** A purchase with a promotional code has no order. */
    private static String idWithoutOrder(final String proof)
    {
        return UUID.nameUUIDFromBytes(proof.getBytes(UTF_8)).toString();
    }

    private static String keyOf(final String purchaseToken)
    {
        return StoreName.GOOGLE + " " + purchaseToken;
    }

    /** The store refuses a purchase that the client has consumed, which has acknowledged it too. */
    @Override
    public void acknowledge(final Sale sale) throws IOException
    {
        final HttpReply reply = send(Endpoint.ACKNOWLEDGEMENT, "purchases/products/" +
            StoreApi.encoded(sale.productId()) + "/tokens/" + sale.proof() + ":acknowledge", "{}");
        if (!StoreApi.isUnknown(reply))
        {
            StoreApi.jsonOf(reply);
        }
    }

    /** The order is revoked too, so the other products of a bundle are listed as refunded. */
    @Override
    public void refund(final Sale sale) throws IOException
    {
        if (hasOrder(sale))
        {
            final HttpReply reply = send(Endpoint.ORDER, orderOf(sale) + ":refund?revoke=true", "");
            if (!StoreApi.isUnknown(reply) || !isRefunded(sale))
            {
                StoreApi.jsonOf(reply);
            }
        }
    }

    @Override
    public boolean isRefunded(final Sale sale) throws IOException
    {
        final HttpReply reply = hasOrder(sale) ? send(Endpoint.ORDER, orderOf(sale), null) : null;
        return reply != null && !StoreApi.isUnknown(reply) &&
            StoreApi.jsonOf(reply).path("state").asText().matches("REFUNDED|PENDING_REFUND");
    }

    private static boolean hasOrder(final Sale sale)
    {
        return !sale.id().startsWith(idWithoutOrder(sale.proof()));
    }

    private static String orderOf(final Sale sale)
    {
        return "orders/" + StoreApi.encoded(sale.id().split("/")[0]);
    }

    @Override
    public void addRefunds(final long sinceMs, final List<Refund> refunds) throws IOException
    {
        for (String query = "startTime=" + Math.max(sinceMs, clock.time() - KEPT_MS); query != null;)
        {
            final JsonNode page = StoreApi.jsonOf(send(Endpoint.REFUNDS,
                "purchases/voidedpurchases?" + query + "&includeQuantityBasedPartialRefund=true", null));
            page.path("voidedPurchases").forEach((it) -> refunds.add(new Refund(
                keyOf(it.path("purchaseToken").asText()), it.path("voidedTimeMillis").asLong(), false, 0,
                it.path("voidedQuantity").asInt())));
            final String next = page.at("/tokenPagination/nextPageToken").asText("");
            query = next.isEmpty() ? null : "token=" + StoreApi.encoded(next);
        }
    }

    private HttpReply send(final Endpoint endpoint, final String path, final String body) throws IOException
    {
        return api.send(
            endpoint, app.url + "/androidpublisher/v3/applications/" + app.packageName + "/" + path, token(), body);
    }

    /** No lock is held during the request, so that a silent store delays each thread only once. */
    private String token() throws IOException
    {
        synchronized (this)
        {
            if (clock.time() < tokenEndMs)
            {
                return token;
            }
        }
        final String url = account.path("token_uri").asText();
        final String claim = StoreApi.tokenOf(key, account.path("private_key_id").asText(), new JWTClaimsSet.Builder()
            .issuer(account.path("client_email").asText()).audience(url)
            .claim("scope", "https://www.googleapis.com/auth/androidpublisher"), clock.time());
        final JsonNode grant = StoreApi.jsonOf(api.requestToken(url,
            "grant_type=" + StoreApi.encoded("urn:ietf:params:oauth:grant-type:jwt-bearer") + "&assertion=" + claim));
        synchronized (this)
        {
            token = grant.path("access_token").asText();
            tokenEndMs = clock.time() + grant.path("expires_in").asLong() * 1_000 / 2;
            return token;
        }
    }
}

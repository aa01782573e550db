package io.muster.world.purchase;

import com.fasterxml.jackson.databind.JsonNode;
import com.nimbusds.jwt.JWTClaimsSet;
import io.muster.node.status.HttpCaller.HttpReply;
import org.agrona.concurrent.EpochClock;

import java.io.IOException;
import java.security.PrivateKey;
import java.util.List;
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
        key = StoreApi.keyOf("RSA", account.path("private_key").asText());
    }

    /** The URL names the app, so the token of another app is unknown. */
    @Override
    public Sale verify(final String proof) throws IOException
    {
        InvalidReceipt.unless(proof.matches("\\w[\\w.-]*"), "the proof is not a purchase token");
        final HttpReply reply = send("productsv2/tokens/" + proof, null);
        // The same status tells of a wrong packageName, which must not make a client drop its receipt.
        InvalidReceipt.unless(!StoreApi.isUnknown(reply) || reply.text().contains("applicationNotFound"),
            "Google Play has no such purchase");
        final JsonNode it = StoreApi.jsonOf(reply);
        final String state = it.at("/purchaseStateContext/purchaseState").asText();
        final JsonNode items = it.path("productLineItem");
        InvalidReceipt.unless(!state.equals("CANCELLED"), "the purchase is cancelled or refunded");
        InvalidReceipt.unless(acceptsSandbox || !it.has("testPurchaseContext"), "the purchase is of the sandbox");
        InvalidReceipt.unless(items.size() == 1, "a purchase must have one product");
        if (!state.equals("PURCHASED"))
        {
            throw new PendingPayment();
        }
        // A purchase with a promotional code has no order.
        final String id = it.path("orderId").asText(UUID.nameUUIDFromBytes(proof.getBytes(UTF_8)).toString());
        return new Sale(StoreName.GOOGLE, id, items.at("/0/productId").asText(),
            items.at("/0/productOfferDetails/quantity").asInt(1), it.has("testPurchaseContext"), keyOf(proof), proof,
            it.path("obfuscatedExternalAccountId").asText(""));
    }

    /** The player has chosen to pay later, such as in cash. The store itself works. */
    static final class PendingPayment extends IOException
    {
        private static final long serialVersionUID = 1;

        PendingPayment()
        {
            super("the payment is pending");
        }
    }

    private static String keyOf(final String purchaseToken)
    {
        return StoreName.GOOGLE + " " + purchaseToken;
    }

    /** The store refuses a purchase that the client has consumed, which has acknowledged it too. */
    @Override
    public void acknowledge(final Sale sale) throws IOException
    {
        final HttpReply reply =
            send("products/" + StoreApi.encoded(sale.productId()) + "/tokens/" + sale.proof() + ":acknowledge", "{}");
        if (!StoreApi.isUnknown(reply))
        {
            StoreApi.jsonOf(reply);
        }
    }

    @Override
    public void addRefunds(final long sinceMs, final List<Refund> refunds) throws IOException
    {
        for (String query = "startTime=" + Math.max(sinceMs, clock.time() - KEPT_MS); query != null;)
        {
            final JsonNode page = StoreApi.jsonOf(send("voidedpurchases?" + query, null));
            page.path("voidedPurchases").forEach((it) -> refunds.add(
                new Refund(keyOf(it.path("purchaseToken").asText()), it.path("voidedTimeMillis").asLong(), false)));
            final String next = page.at("/tokenPagination/nextPageToken").asText("");
            query = next.isEmpty() ? null : "token=" + StoreApi.encoded(next);
        }
    }

    private HttpReply send(final String path, final String body) throws IOException
    {
        return StoreApi.send(
            app.url + "/androidpublisher/v3/applications/" + app.packageName + "/purchases/" + path, token(), body);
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
        final JsonNode grant = StoreApi.jsonOf(StoreApi.sendForm(url,
            "grant_type=" + StoreApi.encoded("urn:ietf:params:oauth:grant-type:jwt-bearer") + "&assertion=" + claim));
        synchronized (this)
        {
            token = grant.path("access_token").asText();
            tokenEndMs = clock.time() + grant.path("expires_in").asLong() * 1_000 / 2;
            return token;
        }
    }
}

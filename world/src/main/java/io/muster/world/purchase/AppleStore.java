package io.muster.world.purchase;

import com.fasterxml.jackson.databind.JsonNode;
import com.nimbusds.jwt.JWTClaimsSet;
import io.muster.node.status.HttpCaller.HttpReply;
import io.muster.world.purchase.InvalidReceipt.Finding;
import io.muster.world.purchase.StoreApi.Endpoint;
import org.agrona.concurrent.EpochClock;

import java.io.IOException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** The App Store Server API. A proof is the id of a transaction. */
public final class AppleStore implements Seller
{
    /** The store keeps its notifications for 180 days, and those of the sandbox for 30 days. */
    private static final long KEPT_MS = TimeUnit.DAYS.toMillis(179);
    private static final long SANDBOX_KEPT_MS = TimeUnit.DAYS.toMillis(29);
    private static final String REVERSED = "REFUND_REVERSED";

    private final AppleApp app;
    private final PrivateKey key;
    private final AppleSignatures signatures;
    private final boolean acceptsSandbox;
    private final EpochClock clock;
    private final StoreApi production;
    private final StoreApi sandbox;

    /** An entry of the operator's file. The URLs are null unless a test has a store of its own. */
    public record AppleApp(
        String bundleId, String issuerId, String keyId, String keyFile, String rootFile, String url, String sandboxUrl)
    {
        public AppleApp
        {
            url = Objects.requireNonNullElse(url, "https://api.storekit.apple.com");
            sandboxUrl = Objects.requireNonNullElse(sandboxUrl, "https://api.storekit-sandbox.apple.com");
        }
    }

    /** @throws IllegalArgumentException if the key is unusable. */
    public AppleStore(
        final AppleApp app, final String key, final X509Certificate root, final boolean acceptsSandbox,
        final EpochClock clock)
    {
        this.app = app;
        this.key = StoreApi.keyOf("EC", key);
        this.acceptsSandbox = acceptsSandbox;
        this.clock = clock;
        production = new StoreApi(clock);
        sandbox = new StoreApi(clock);
        signatures = new AppleSignatures(root);
    }

    /** The API of production answers 401 until the first release of an app, so the sandbox is asked then too. */
    @Override
    public Sale verify(final String proof) throws IOException
    {
        InvalidReceipt.unless(
            proof.matches("[0-9]{1,32}"), Finding.UNWANTED, "the proof is not the id of a transaction");
        final HttpReply live = send(Endpoint.PURCHASE, false, "transactions/" + proof, null);
        final HttpReply tested = StoreApi.isUnknown(live) || live.status() == 401 ?
            send(Endpoint.PURCHASE, true, "transactions/" + proof, null) : live;
        final HttpReply reply = tested.isOk() || acceptsSandbox && live.status() != 401 ? tested : live;
        InvalidReceipt.unless(!StoreApi.isUnknown(reply), Finding.UNKNOWN, "the App Store has no such transaction");
        final JsonNode it = signatures.open(StoreApi.jsonOf(reply).path("signedTransactionInfo").asText());
        final boolean isSandbox = !it.path("environment").asText().equals("Production");
        InvalidReceipt.unless(
            it.path("bundleId").asText().equals(app.bundleId), Finding.UNKNOWN, "the purchase is of another app");
        InvalidReceipt.unless(acceptsSandbox || !isSandbox, Finding.UNWANTED, "the purchase is of the sandbox");
        // Each renewal and each restoration of a subscription is a transaction of its own.
        InvalidReceipt.unless(!it.path("type").asText().equals("Auto-Renewable Subscription"), Finding.UNWANTED,
            "the purchase is a subscription");
        InvalidReceipt.unless(
            !it.hasNonNull("revocationDate") || shareOf(it) > 0, Finding.REFUNDED, "the purchase is refunded");
        return new Sale(StoreName.APPLE, idOf(it), it.path("productId").asText(), it.path("quantity").asInt(1),
            isSandbox, keyOf(it), proof, it.path("appAccountToken").asText(""), null);
    }

    /** Returns the refunded share of a transaction if that is a part of its price, or 0. */
    private static int shareOf(final JsonNode transaction)
    {
        final int share = transaction.path("revocationPercentage").asInt();
        return share > 0 && share < Refund.WHOLE ? share : 0;
    }

    /** Each restoration of a lasting product may be a transaction of its own. */
    private static String idOf(final JsonNode transaction)
    {
        return transaction.path(transaction.path("type").asText().equals("Non-Consumable") ?
            "originalTransactionId" : "transactionId").asText();
    }

    private static String keyOf(final JsonNode transaction)
    {
        return StoreName.APPLE + " " + transaction.path("environment").asText() + " " + idOf(transaction);
    }

    @Override
    public void acknowledge(final Sale sale) throws IOException
    {
        final HttpReply reply =
            send(Endpoint.ACKNOWLEDGEMENT, sale.isSandbox(), "transactions/" + sale.proof() + "/finish", "");
        if (!StoreApi.isUnknown(reply))
        {
            StoreApi.jsonOf(reply);
        }
    }

    /** Neither the sandbox nor one wrong entry holds up the other refunds. */
    @Override
    public void addRefunds(final long sinceMs, final List<Refund> refunds) throws IOException
    {
        final List<IOException> failures = new ArrayList<>();
        for (final boolean isSandbox : acceptsSandbox ? List.of(false, true) : List.of(false))
        {
            for (final String type : List.of("REFUND", "REVOKE", REVERSED))
            {
                final List<String> notices = new ArrayList<>();
                attempt(failures, () -> addNotices(isSandbox, type, sinceMs, notices));
                notices.forEach((it) -> attempt(failures, () -> refunds.add(refundOf(signatures.open(it), type))));
            }
        }
        if (!failures.isEmpty())
        {
            throw failures.get(0);
        }
    }

    private interface StoreStep
    {
        void run() throws IOException;
    }

    private static void attempt(final List<IOException> failures, final StoreStep step)
    {
        try
        {
            step.run();
        }
        catch (final IOException ex)
        {
            failures.add(ex);
        }
    }

    private Refund refundOf(final JsonNode notice, final String type) throws IOException
    {
        final JsonNode it = signatures.open(notice.at("/data/signedTransactionInfo").asText());
        return new Refund(keyOf(it), notice.path("signedDate").asLong(), type.equals(REVERSED), shareOf(it), 0);
    }

    private void addNotices(final boolean isSandbox, final String type, final long sinceMs, final List<String> notices)
        throws IOException
    {
        final String search = StoreApi.JSON.createObjectNode().put("endDate", clock.time())
            .put("startDate", Math.max(sinceMs, clock.time() - (isSandbox ? SANDBOX_KEPT_MS : KEPT_MS)))
            .put("notificationType", type).toString();
        for (String query = ""; query != null;)
        {
            final HttpReply reply = send(Endpoint.REFUNDS, isSandbox, "notifications/history" + query, search);
            // The app is not released yet. A wrong key fails in the sandbox too.
            if (reply.status() == 401 && acceptsSandbox && !isSandbox)
            {
                return;
            }
            final JsonNode page = StoreApi.jsonOf(reply);
            page.path("notificationHistory").forEach((it) -> notices.add(it.path("signedPayload").asText()));
            query = page.path("hasMore").asBoolean() ?
                "?paginationToken=" + StoreApi.encoded(page.path("paginationToken").asText()) : null;
        }
    }

    private HttpReply send(final Endpoint endpoint, final boolean isSandbox, final String path, final String body)
        throws IOException
    {
        return (isSandbox ? sandbox : production).send(endpoint,
            (isSandbox ? app.sandboxUrl : app.url) + "/inApps/v1/" + path,
            StoreApi.tokenOf(key, app.keyId, new JWTClaimsSet.Builder().issuer(app.issuerId)
            .audience("appstoreconnect-v1").claim("bid", app.bundleId), clock.time()), body);
    }
}

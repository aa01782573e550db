package io.muster.failover.purchase;

import io.muster.node.error.CodedException;
import io.muster.node.settings.Settings;
import io.muster.world.outside.Hosts;
import io.muster.world.outside.Hosts.HostRequest;
import io.muster.world.outside.Hosts.HostResponse;
import io.muster.world.outside.Outside;
import io.muster.world.outside.OutsideSettings;
import io.muster.world.purchase.InvalidReceipt;
import io.muster.world.purchase.InvalidReceipt.Finding;
import io.muster.world.purchase.Sale;
import io.muster.world.purchase.Seller;
import io.muster.world.purchase.Sellers;
import io.muster.world.purchase.StoreName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The clients of the stores and hosts, as the operator's file creates them, against {@link StandIns}. */
class OutsideTest
{
    private final StandIns standIns = new StandIns();
    private final List<String> warnings = new CopyOnWriteArrayList<>();

    @TempDir
    Path folder;

    OutsideTest() throws Exception
    {
    }

    @AfterEach
    void stop()
    {
        standIns.close();
    }

    @Test
    void shouldAcceptOnlyPaidTransactionsOfThisAppFromApple() throws Exception
    {
        final Outside outside = open(standIns.write(folder, false));
        standIns.sellAtApple("Production", "1");
        standIns.sellAtApple("Production", "2").put("bundleId", "com.example.other");
        standIns.sellAtApple("Production", "3").put("revocationDate", 1);
        standIns.sellAtApple("Sandbox", "4");
        standIns.sellAtApple("Production", "5").put("type", "Non-Consumable").put("originalTransactionId", "1");

        assertEquals(List.of("1 2 gems", "the purchase is of another app", "the purchase is refunded",
            "the purchase is of the sandbox", "1 2 gems", "the App Store has no such transaction",
            "the proof is not the id of a transaction"), verdicts(outside, StoreName.APPLE, "1 2 3 4 5 6 ../1"));
        assertEquals(List.of("4 2 gems in the sandbox"),
            verdicts(open(standIns.write(folder, true)), StoreName.APPLE, "4"));
    }

    @Test
    void shouldTrustOnlyTheSignerOfTheAppStoreUnderTheRoot() throws Exception
    {
        standIns.sellAtApple("Production", "1");
        standIns.chain = new AppleChain("1.2.840.113635.100.6.1.2");
        final Outside outside = open(standIns.write(folder, false));
        assertEquals(List.of("later"), verdicts(outside, StoreName.APPLE, "1"));

        standIns.chain = new AppleChain(AppleChain.OF_STORE);

        assertEquals(List.of("later"), verdicts(outside, StoreName.APPLE, "1"));
        assertEquals(List.of("purchases wait for the store APPLE: the App Store has not signed the reply"), warnings);
    }

    @Test
    void shouldAcceptOnlyPaidPurchasesFromGoogle() throws Exception
    {
        final Outside outside = open(standIns.write(folder, false));
        standIns.sellAtGoogle("a", "PURCHASED");
        standIns.sellAtGoogle("b", "PENDING");
        standIns.sellAtGoogle("c", "CANCELLED");
        standIns.sellAtGoogle("d", "PURCHASED").putObject("testPurchaseContext");

        assertEquals(List.of("GPA.a 3 gems", "later", "the purchase is cancelled or refunded",
            "the purchase is of the sandbox", "Google Play has no such purchase", "the proof is not a purchase token"),
            verdicts(outside, StoreName.GOOGLE, "a b c d e .."));
        assertEquals(List.of(), warnings);
        standIns.isAway = true;
        assertEquals(List.of("later"), verdicts(outside, StoreName.GOOGLE, "a"));
    }

    @Test
    void shouldNameARefundByTheKeyOfItsSale() throws Exception
    {
        final Sellers sellers = open(standIns.write(folder, true)).sellers();
        standIns.sellAtApple("Production", "1");
        standIns.sellAtGoogle("1", "PURCHASED");
        standIns.refunded.addAll(List.of("other", "1"));

        for (final StoreName store : List.of(StoreName.APPLE, StoreName.GOOGLE))
        {
            final List<Seller.Refund> refunds = new ArrayList<>();
            sellers.ask(store, (it) ->
            {
                it.addRefunds(0, refunds);
                return true;
            }).join();
            assertEquals(sellers.ask(store, (it) -> it.verify("1")).join().key(),
                refunds.get(refunds.size() - 1).key());
        }
    }

    @Test
    void shouldRefuseASubscriptionAndTellARefundFromAnUnknownTransaction() throws Exception
    {
        final Sellers sellers = open(standIns.write(folder, false)).sellers();
        standIns.sellAtApple("Production", "1").put("type", "Auto-Renewable Subscription");
        standIns.sellAtApple("Production", "2").put("revocationDate", 1).put("revocationPercentage", 100_000);

        assertEquals(List.of(Finding.UNWANTED, Finding.REFUNDED, Finding.UNKNOWN), Stream.of("1", "2", "3")
            .map((id) -> sellers.verify(StoreName.APPLE, id).handle((sale, error) -> error.getCause()).join())
            .map((it) -> ((InvalidReceipt)it).finding).toList());
    }

    @Test
    void shouldWarnOnceIfAStoreKnowsNoneOfSeveralReceipts() throws Exception
    {
        final Outside outside = open(standIns.write(folder, false));
        standIns.sellAtApple("Production", "1");
        verdicts(outside, StoreName.APPLE, "2 3 1 4 4 4 5");
        assertEquals(List.of(), warnings);

        verdicts(outside, StoreName.APPLE, "6 7");

        assertTrue(warnings.size() == 1 && warnings.get(0).contains("bundleId"), warnings::toString);
    }

    @Test
    void shouldReadPartialRefunds() throws Exception
    {
        final Outside outside = open(standIns.write(folder, false));
        standIns.sellAtApple("Production", "1").put("revocationDate", 1).put("revocationPercentage", 40_000);
        standIns.refunded.addAll(List.of("1", StandIns.IN_PART));
        final List<Seller.Refund> refunds = new ArrayList<>();

        outside.sellers().stores().forEach((store) -> outside.sellers().ask(store, (it) ->
        {
            it.addRefunds(0, refunds);
            return true;
        }).join());

        assertEquals(List.of("40000 0", "0 0", "0 2"),
            refunds.stream().map((it) -> it.share() + " " + it.items()).toList());
        assertEquals(List.of("1 2 gems"), verdicts(outside, StoreName.APPLE, "1"));
    }

    @Test
    void shouldReadEachProductOfABundleAndRefundItsOrder() throws Exception
    {
        final Sellers sellers = open(standIns.write(folder, false)).sellers();
        standIns.sellAtGoogle("a", "PURCHASED").withArray("productLineItem").addObject().put("productId", "sword");
        final Sale sword = sellers.verify(StoreName.GOOGLE, "a").join().further().getFirst();
        assertEquals("GPA.a/sword 1 sword", sword.id() + " " + sword.quantity() + " " + sword.productId());
        assertFalse(sellers.ask(StoreName.GOOGLE, (it) -> it.isRefunded(sword)).join());

        assertTrue(sellers.ask(StoreName.GOOGLE, (it) ->
        {
            it.refund(sword);
            return it.isRefunded(sword);
        }).join());
        assertEquals("POST orders/GPA.a:refund?revoke=true", standIns.received.get(1));
    }

    @Test
    void shouldObeyTheRetryAfterOfAStoreAndPassOnThatOfAHost() throws Exception
    {
        final Outside outside = open(standIns.write(folder, false));
        standIns.sellAtApple("Production", "1");
        standIns.isAway = true;
        standIns.retryAfter = "3600";
        assertEquals(List.of("later"), verdicts(outside, StoreName.APPLE, "1"));
        assertEquals(new HostResponse(503, "503", "", 3_600_000),
            outside.hosts().send("crm", new HostRequest("GET", "", "", ""), "1", Long.MAX_VALUE).join());

        standIns.isAway = false;

        assertEquals(List.of("later"), verdicts(outside, StoreName.APPLE, "1"));
    }

    @Test
    void shouldSendABodyInTheCharsetThatItsTypeNamesOrNameUtf8() throws Exception
    {
        final Hosts hosts = open(standIns.write(folder, false)).hosts();

        Stream.of("ü", "€").forEach((it) -> hosts
            .send("crm", new HostRequest("PUT", "", "text/plain; charset=latin1", it), "1", Long.MAX_VALUE).join());

        assertEquals(List.of("ü", "€"), standIns.received.stream().map((it) -> it.split(" ")[4]).toList());
    }

    @Test
    void shouldFollowNoRedirectAndKeepTheSecretOutOfTheResponse() throws Exception
    {
        final Hosts hosts = open(standIns.write(folder, false)).hosts();

        assertEquals(List.of(new HostResponse(200, "you sent Bearer ***", ""), new HostResponse(307, "307", ""),
            new HostResponse(200, "", "BODY_TOO_LARGE")), Stream.of("/a?b=c", "/moved", "/long")
            .map((it) -> hosts.send("crm", new HostRequest("DELETE", it, "", ""), "1", Long.MAX_VALUE).join())
            .toList());
        assertEquals("DELETE /crm/a?b=c Bearer " + StandIns.SECRET + " ", standIns.received.get(0));
        assertEquals(3, standIns.received.size());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "{'hosts': {'crm': {'url': 'http://example.com/hidden'}}} | hosts.crm: the url must be a URL with https",
        "{'hosts': {'crm': {'url': 'https://a:hidden@a.example'}}} | hosts.crm: the url must not have a user",
        "{'hosts': {'a': {'headers': {'B': 'hidden ${HOME}'}}}}   | hosts.a.headers.B: a variable",
        "{'google': {'keyFile': '$HOME/hidden.json'}}             | google.keyFile: a variable",
        "{'hosts': {'CRM': {'url': 'https://example.com'}}}       | hosts.CRM: a name has",
        "{'hosts': {'crm': null}}                                 | hosts.crm: the url",
        "{'host': {}}                                             | there is no such key",
        "{'apple': {'bundleId': 'a'}}                             | apple: the keys bundleId",
        "{'google': {'packageName': 'a', 'keyFile': 'own.json'}}  | google.keyFile: the file is not the key"})
    void shouldNameTheErrorInTheFileAndNoSecret(final String json, final String error) throws IOException
    {
        final Path file = StandIns.secret(folder.resolve("own.json"), json.replace('\'', '"'));

        final String message = assertThrows(CodedException.class, () -> open(file)).getMessage();

        assertTrue(message.contains("own.json:1: ") && message.contains(error) && !message.contains("hidden"), message);
    }

    private Outside open(final Path file)
    {
        return new OutsideSettings(Settings.of(null, Map.of("services.secretsFile", file.toString())))
            .open(System::currentTimeMillis, warnings::add);
    }

    private static List<String> verdicts(final Outside outside, final StoreName store, final String proofs)
    {
        return Stream.of(proofs.split(" ")).map((proof) -> outside.sellers().verify(store, proof)
            .handle((sale, error) -> error != null ?
            error.getCause() instanceof InvalidReceipt invalid ? invalid.getMessage() : "later" :
            sale.id() + " " + sale.quantity() + " " + sale.productId() + (sale.isSandbox() ? " in the sandbox" : ""))
            .join()).toList();
    }
}

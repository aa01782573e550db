package io.muster.failover.simulation.store;

import io.muster.codecs.RefusalCode;
import io.muster.game.limit.CallRules;
import io.muster.game.purchase.AppStore;
import io.muster.game.purchase.Purchase;
import io.muster.game.purchase.Receipt;
import io.muster.game.service.Call;
import io.muster.game.service.Callable;
import io.muster.game.service.Hook;
import io.muster.game.service.On;
import io.muster.game.service.Service;
import io.muster.game.web.WebRequest;
import io.muster.world.outside.Hosts;
import io.muster.world.outside.Hosts.HostRequest;
import io.muster.world.outside.Hosts.HostResponse;
import io.muster.world.outside.Outside;
import io.muster.world.purchase.InvalidReceipt;
import io.muster.world.purchase.PendingPayment;
import io.muster.world.purchase.Sale;
import io.muster.world.purchase.Seller;
import io.muster.world.purchase.Sellers;
import io.muster.world.purchase.StoreName;
import io.muster.world.service.WorkOperations;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Visits, requests and purchases, with a host and a store that the test controls. */
@Tag("simulation")
class OutsideWorkTest implements Hosts, Seller
{
    private static final long BOB = 7;
    /** The proofs from here on are Google's. */
    private static final long AT_GOOGLE = 10;
    private static final long BUNDLE = 11;
    private static final long OF_THREE = 3;

    private final List<String> keys = new ArrayList<>();
    private final Queue<HostResponse> responses = new ArrayDeque<>();
    private final List<Refund> refunds = new ArrayList<>();
    private final List<String> refundedOrders = new ArrayList<>();
    private final List<String> acknowledged = new ArrayList<>();
    private final Sellers sellers = new Sellers(
        Map.of(StoreName.APPLE, this, StoreName.GOOGLE, this), (name) -> Runnable::run, () -> 0, (warning) -> {});
    private final ServedWorld served = new ServedWorld(new Outside(this, sellers), Office.class, Granting.class);
    private final long ada = served.ada;
    private CompletableFuture<HostResponse> unanswered;
    private boolean isStoreAway;
    private boolean isPending;

    record Gift()
    {
    }

    record Told(int number)
    {
    }

    @Service
    static class Office
    {
        @Callable(Callable.Callers.BACKEND)
        void giftAll(final Call call)
        {
            call.sendToAll(new Gift());
        }

        @Callable
        void tell(final Call call, final long host)
        {
            call.request(WebRequest.post("host" + host).path("wins").json(new Told(3)), new Told(4));
        }

        @On(Hook.TIMER)
        void told(final Call call, final Told told)
        {
            call.grant("status-" + call.response().status(),
                call.response(Told.class).map(Told::number).orElse(0) + told.number);
        }

        @Callable
        void redeem(final Call call, final long proof)
        {
            call.redeem(new Receipt(proof < AT_GOOGLE ? AppStore.APPLE : AppStore.GOOGLE, Long.toString(proof)));
        }

        @Callable
        void spend(final Call call, final long gems)
        {
            call.spend("gems", gems);
        }

        @On(Hook.REFUNDED)
        void refunded(final Call call, final Purchase purchase)
        {
            call.takeBack("gems", 500L * purchase.quantity());
        }
    }

    @Service("goods")
    static class Granting
    {
        @On(Hook.TIMER)
        void gift(final Call call, final Gift gift)
        {
            call.grant("gift", 1);
        }

        @On(Hook.PURCHASED)
        void purchased(final Call call, final Purchase purchase)
        {
            call.grant("gems", 500L * purchase.quantity());
            call.takeBack("gems", 0);
        }
    }

    @Service("goods")
    static class Careless
    {
        @On(Hook.TIMER)
        void gift(final Call call, final Gift gift)
        {
            throw new IllegalStateException("careless");
        }

        @On(Hook.PURCHASED)
        void purchased(final Call call, final Purchase purchase)
        {
            call.require(false, "UNKNOWN_PRODUCT");
        }
    }

    @Test
    void shouldVisitEachAccountOnceAcrossARestart()
    {
        served.resultOf(served.order(0, "office.giftAll"));
        served.await(() -> served.balance(300, "gift") == 1);
        assertEquals(256, served.resultOf(served.services().work().of(0, 0, 9)).at("/items/0/visited").asInt());

        served.restart(served.store.worldNodes);

        served.await(() -> served.resultOf(served.services().work().of(0, 0, 9)).path("items").isEmpty());
        assertEquals(Set.of(1L), LongStream.rangeClosed(1, SimulatedLogins.LISTED_MAX)
            .mapToObj((id) -> served.balance(id, "gift")).collect(Collectors.toSet()));
    }

    @Test
    void shouldStopAVisitWhoseMethodFailsUntilTheNextRelease()
    {
        served.release(Office.class, Careless.class);
        served.resultOf(served.order(0, "office.giftAll"));
        served.await(() -> failed().contains("visit"));
        assertEquals(9, failed().size());

        served.release(Office.class, Granting.class);

        served.await(() -> served.balance(1, "gift") + served.balance(SimulatedLogins.LISTED_MAX, "gift") == 2);
    }

    @Test
    void shouldRepeatARequestWithOneKeyAndPassOneResponse()
    {
        responses.addAll(List.of(new HostResponse(0, "", "NO_REPLY"), new HostResponse(503, "", "")));
        served.call("office.tell", 1);
        served.await(() -> keys.size() == 3);

        // The third attempt hangs.
        served.restart(served.store.worldNodes);
        responses.add(new HostResponse(201, "{\"number\": 10, \"other\": 1}", ""));

        served.await(() -> served.balance(ada, "status-201") == 14);
        served.world.run(60_000);
        assertEquals(List.of(4, 1), List.of(keys.size(), Set.copyOf(keys).size()));
        assertEquals(Map.of("status-201", 14L), served.store.rows().peek(ada).balances());
    }

    @Test
    void shouldQueueARequestAgainAtOnceIfItHasWaitedTooLongForItsHost()
    {
        served.call("office.tell", 1);
        served.world.run(26_000);
        responses.add(new HostResponse(200, "{\"number\": 1}", ""));

        unanswered.completeExceptionally(new RejectedExecutionException());

        served.world.run(500);
        assertEquals(5, served.balance(ada, "status-200"));
    }

    @Test
    void shouldKeepARequestToAHostThatIsNotListed()
    {
        assertEquals("null", served.call("office.tell", 2));

        served.await(() -> failed().equals(List.of("request")));
        assertEquals(List.of(), keys);
    }

    @Test
    void shouldGrantAPurchaseOnceAcrossAccountsAndAcknowledgeItAfterItsHook()
    {
        served.release(Office.class, Careless.class);
        isStoreAway = true;
        assertEquals("RECEIPT_UNCHECKED", served.call("office.redeem", 1));
        isStoreAway = false;
        assertEquals(List.of("RECEIPT_INVALID", "RECEIPT_INVALID", "null", "KEY_CLAIMED"),
            LongStream.of(0, 2, 1, 1).mapToObj((proof) -> served.call("office.redeem", proof)).toList());
        assertEquals(RefusalCode.KEY_CLAIMED, served.resultOf(served.order(BOB, "office.redeem", 1)).code());
        served.world.run(20_000);
        assertEquals(List.of(List.of("hook"), List.of()), List.of(failed(), acknowledged));

        served.release(Office.class, Granting.class);

        served.await(() -> acknowledged.equals(List.of("1")));
        assertEquals(500, served.balance(ada, "gems"));
    }

    @Test
    void shouldLeaveADebtAfterARefundAndClearItAfterItsReversal()
    {
        served.call("office.redeem", 1);
        served.await(() -> served.balance(ada, "gems") == 500);
        served.call("office.spend", 400);

        refunds.addAll(List.of(new Refund("1", 10, false), new Refund("of nobody", 10, false)));
        served.world.run(130_000);
        assertEquals(Map.of("debt.gems", 400L), served.store.rows().peek(ada).balances());

        refunds.add(0, new Refund("1", 20, true));
        served.world.run(130_000);
        assertEquals(Map.of("gems", 100L), served.store.rows().peek(ada).balances());
    }

    @Test
    void shouldRefundAPurchaseAtGoogleWhoseHookWasCancelledAndTakeNothingBack()
    {
        served.release(Office.class, Careless.class);
        served.call("office.redeem", AT_GOOGLE);

        assertEquals(WorkOperations.Outcome.CANCELLED, cancelTheHook());
        served.await(() -> !refundedOrders.isEmpty());
        refunds.add(new Refund("10", 10, false));
        served.world.run(70_000);

        assertEquals(List.of(List.of("10"), List.of(), Map.of()),
            List.of(refundedOrders, acknowledged, served.store.rows().peek(ada).balances()));
        assertEquals("RECEIPT_REFUNDED", served.call("office.redeem", AT_GOOGLE));
    }

    @Test
    void shouldNotCancelTheHookOfAPurchaseAtApple()
    {
        served.release(Office.class, Careless.class);
        served.call("office.redeem", 1);

        assertEquals(WorkOperations.Outcome.REFUSED, cancelTheHook());
    }

    @Test
    void shouldNotRefundAnAccountThatIsErasedWithItsGoods()
    {
        served.resultOf(served.order(BOB, "office.redeem", AT_GOOGLE));
        served.await(() -> !acknowledged.isEmpty());

        served.store.rows().erase(BOB);
        refunds.add(new Refund("10", 10, true));
        served.world.run(70_000);

        assertEquals(List.of(), refundedOrders);
    }

    private WorkOperations.Outcome cancelTheHook()
    {
        served.await(() -> failed().contains("hook"));
        return served.resultOf(served.services().work()
            .cancel(ada, served.resultOf(served.services().work().failed(0, 1)).at("/items/0/id").asText()));
    }

    @Test
    void shouldTakeBackAndReturnOnlyTheRefundedShare()
    {
        served.call("office.redeem", OF_THREE);

        awaitGemsAfter(new Refund("3", 10, false, 33_333, 0), 1_000);
        awaitGemsAfter(new Refund("3", 20, false, 40_000, 0), 900);
        awaitGemsAfter(new Refund("3", 30, true), 1_500);
    }

    @Test
    void shouldAddUpRefundedItemsInAnyOrder()
    {
        served.call("office.redeem", OF_THREE);

        awaitGemsAfter(new Refund("3", 20, false, 0, 1), 1_000);
        awaitGemsAfter(new Refund("3", 10, false, 0, 1), 500);
        awaitGemsAfter(new Refund("3", 30, false), 0);
    }

    @Test
    void shouldGrantAndTakeBackEachProductOfABundle()
    {
        assertEquals("null", served.call("office.redeem", BUNDLE));
        served.await(() -> acknowledged.size() == 2);
        assertEquals("KEY_CLAIMED", served.call("office.redeem", BUNDLE));
        assertEquals(1_500, served.balance(ada, "gems"));

        awaitGemsAfter(new Refund("11", 10, false), 0);
    }

    private void awaitGemsAfter(final Refund refund, final long gems)
    {
        refunds.add(refund);
        served.world.run(65_000);
        assertEquals(List.of(gems, 0L), List.of(served.balance(ada, "gems"), served.balance(ada, "debt.gems")));
    }

    @ParameterizedTest
    @ValueSource(booleans = { false, true })
    void shouldGrantAPendingPurchaseOnceWhenItIsPaid(final boolean returnsFirst)
    {
        isPending = true;
        assertEquals("RECEIPT_UNCHECKED", served.call("office.redeem", AT_GOOGLE));
        served.restart(served.store.worldNodes);
        served.world.run(70_000);
        assertEquals(0, served.balance(ada, "gems"));

        isPending = false;
        assertEquals("null", returnsFirst ? served.call("office.redeem", AT_GOOGLE) : "null");
        served.world.run(70_000);

        assertEquals(List.of(500L, List.of("10")), List.of(served.balance(ada, "gems"), acknowledged));
        assertEquals("KEY_CLAIMED", served.call("office.redeem", AT_GOOGLE));
    }

    @Test
    void shouldGiveAPurchaseThatAnotherAccountShowsToItsBuyer()
    {
        assertEquals("RECEIPT_INVALID", served.call("office.redeem", 2));

        served.world.run(605_000);

        assertEquals(List.of(0L, 500L), List.of(served.balance(ada, "gems"), served.balance(BOB, "gems")));
        assertEquals("KEY_CLAIMED", served.call("office.redeem", 2));
    }

    @Test
    void shouldGiveThePurchaseOfAnErasedAccountToTheAccountThatShowsIt()
    {
        served.store.rows().erase(BOB);

        assertEquals("null", served.call("office.redeem", 2));

        served.await(() -> served.balance(ada, "gems") == 500);
    }

    @Test
    void shouldNotRepeatARequestBeforeTheTimeThatItsHostNames()
    {
        responses.addAll(List.of(new HostResponse(429, "", "", 20_000), new HostResponse(503, "", "", 86_400_001)));
        served.call("office.tell", 1);

        served.world.run(19_900);
        assertEquals(1, keys.size());

        served.await(() -> served.balance(ada, "status-503") == 4);
    }

    @Test
    void shouldKeepARefundForTheReleaseThatHasItsHook()
    {
        served.call("office.redeem", 1);
        served.await(() -> !acknowledged.isEmpty());
        served.release(Granting.class);
        refunds.add(new Refund("1", 10, false));
        served.world.run(70_000);

        served.release(Office.class, Granting.class);

        served.await(() -> served.balance(ada, "gems") == 0);
    }

    private List<String> failed()
    {
        return served.resultOf(served.services().work().failed(0, 100)).findValuesAsText("kind");
    }

    @Override
    public boolean has(final String host)
    {
        return host.equals("host1");
    }

    @Override
    public CompletableFuture<HostResponse> send(
        final String host, final HostRequest request, final String key, final long beginByMs)
    {
        assertEquals(new HostRequest("POST", "/wins", "application/json", "{\"number\":3}"), request);
        keys.add(key);
        unanswered = new CompletableFuture<>();
        return responses.isEmpty() ? unanswered : CompletableFuture.completedFuture(responses.remove());
    }

    /** The proof 0 is forged, and the proof 2 is of Bob. */
    @Override
    public Sale verify(final String proof) throws IOException
    {
        if (isStoreAway)
        {
            throw new IOException("away");
        }
        if (proof.equals("0"))
        {
            throw new InvalidReceipt(InvalidReceipt.Finding.UNKNOWN, "forged");
        }
        if (refundedOrders.contains(proof))
        {
            throw new InvalidReceipt(InvalidReceipt.Finding.REFUNDED, "refunded");
        }
        final long number = Long.parseLong(proof);
        final Sale sale = new Sale(number < AT_GOOGLE ? StoreName.APPLE : StoreName.GOOGLE, proof, "gems-500",
            number == OF_THREE ? 3 : 1, false, proof, proof, number == 2 ? CallRules.purchaseTokenOf(BOB) : "",
            number == BUNDLE ? Map.of("more", 2) : null);
        if (isPending)
        {
            throw new PendingPayment(sale);
        }
        return sale;
    }

    @Override
    public void refund(final Sale sale)
    {
        refundedOrders.add(sale.proof());
    }

    @Override
    public boolean isRefunded(final Sale sale)
    {
        return refundedOrders.contains(sale.proof());
    }

    @Override
    public void acknowledge(final Sale sale)
    {
        acknowledged.add(sale.id());
    }

    @Override
    public void addRefunds(final long sinceMs, final List<Refund> found)
    {
        found.addAll(refunds);
    }
}

package io.muster.world.service;

import io.muster.codecs.Trigger;
import io.muster.node.link.ClusterRules;
import io.muster.world.outside.Outside;
import io.muster.world.purchase.PendingPayment;
import io.muster.world.purchase.Sale;
import io.muster.world.purchase.Seller;
import io.muster.world.purchase.Sellers;
import io.muster.world.purchase.StoreName;
import io.muster.world.store.MemoryStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

/** The work that takes days or waits for the feature level, with a store that the test controls. */
class PurchaseChecksTest implements Seller
{
    private static final long ADA = 1;
    private static final Sale SALE = new Sale(StoreName.GOOGLE, "GPA.1", "gems", 2, false, "key", "token", "", null);

    private final List<Long> checkedHours = new ArrayList<>();
    private long hours;
    private final Sellers sellers =
        new Sellers(Map.of(StoreName.GOOGLE, this), (name) -> Runnable::run, this::nowMs, (warning) -> {});
    private final ServiceEnvironment environment =
        new ServiceEnvironment(1, this::nowMs, new Random(1), new Outside(null, sellers), Runnable::run);
    private final ScriptedNode node =
        new ScriptedNode(new MemoryStore(this::nowMs), environment, 0).offering(Trigger.PURCHASED, Trigger.REFUNDED);
    private long paidHour;
    private long refundedHour = Long.MAX_VALUE;

    @BeforeEach
    void start()
    {
        node.method = (input) -> ScriptedNode.ran("null");
        node.parts.outbox.rules(new ClusterRules(8));
    }

    @Test
    void shouldGrantAPurchaseWithinAnHourOfItsPayment()
    {
        paidHour = 100;
        node.resultOf(node.parts.verdicts.on(ADA, StoreName.GOOGLE, "token"));
        assertEquals(List.of(), hooksUntil(99));

        assertEquals(List.of(Trigger.PURCHASED), hooksUntil(100));
    }

    @Test
    void shouldFindARefundThatTheStoreDoesNotList()
    {
        refundedHour = 30;
        node.resultOf(node.parts.purchases.redeem(ADA, SALE));

        assertEquals(List.of(Trigger.PURCHASED, Trigger.REFUNDED), hooksUntil(200));
        // The acknowledgement waits for the hook, and so for the round of hour 1.
        assertEquals(List.of(7L, 13L, 25L, 49L), checkedHours);
    }

    @Test
    void shouldStopReadingAnOldOrder()
    {
        node.resultOf(node.parts.purchases.redeem(ADA, SALE));

        assertEquals(List.of(Trigger.PURCHASED), hooksUntil(24 * 220));
        assertEquals(List.of(13, List.of()), List.of(checkedHours.size(), work()));
    }

    @Test
    void shouldStoreNoCheckAndTellNoPartialRefundBelowLevelEight()
    {
        node.parts.outbox.rules(new ClusterRules(7));
        node.resultOf(node.parts.purchases.redeem(ADA, SALE));
        node.resultOf(node.parts.purchases.note(new Refund("key", 1, false, 0, 1)));
        assertEquals(List.of(Trigger.PURCHASED), hooksUntil(1));
        assertFalse(work().contains(Task.Sort.CHECK));

        node.parts.outbox.rules(new ClusterRules(8));

        assertEquals(List.of(Trigger.PURCHASED, Trigger.REFUNDED), hooksUntil(2));
    }

    private List<Trigger> hooksUntil(final long lastHour)
    {
        for (; hours <= lastHour; hours++)
        {
            node.resultOf(node.parts.due.visit(Purchases.ownerOf("key")));
        }
        return node.runs.stream().map(ScriptedNode.Input::trigger).toList();
    }

    private List<Task.Sort> work()
    {
        return node.resultOf(Books.read(node.parts.store, Purchases.ownerOf("key"))).work().stream()
            .map((it) -> it.task().kind()).toList();
    }

    private long nowMs()
    {
        return TimeUnit.HOURS.toMillis(hours);
    }

    @Override
    public Sale verify(final String proof)
    {
        if (hours < paidHour)
        {
            throw new PendingPayment(SALE);
        }
        return SALE;
    }

    @Override
    public boolean isRefunded(final Sale sale)
    {
        checkedHours.add(hours);
        return hours >= refundedHour;
    }

    @Override
    public void acknowledge(final Sale sale)
    {
        assertEquals(SALE, sale);
    }

    @Override
    public void addRefunds(final long sinceMs, final List<Refund> refunds)
    {
        // The store lists none.
    }
}

package io.muster.failover.simulation.store;

import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.Owners;
import io.muster.game.service.Call;
import io.muster.game.service.Callable;
import io.muster.game.service.Hook;
import io.muster.game.service.On;
import io.muster.game.service.Service;
import io.muster.world.service.Reply;
import io.muster.world.service.WorkOperations;
import io.muster.world.service.WorkOperations.Outcome;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Owed work waits or returns, and sends keep their order at a constant cost. */
@Tag("simulation")
class OwedWorkTest
{
    private static final long BOB = 7;
    private static final long CLUSTER = Owners.ofService("services");

    private final ServedWorld served = new ServedWorld(Courier.class, Faulty.class);
    private final long ada = served.ada;

    record Hit(int number)
    {
    }

    record Save(int number)
    {
    }

    record Prize(int number)
    {
    }

    @Service
    static final class Courier
    {
        @Callable
        void hits(final Call call, final long to, final int count)
        {
            IntStream.range(0, count).forEach((i) -> call.send(to, new Hit(i)));
        }

        @Callable
        void saves(final Call call, final long to, final int count)
        {
            IntStream.range(0, count).forEach((i) -> call.send(to, new Save(i)));
        }

        @Callable
        void prizes(final Call call, final long to, final int count)
        {
            IntStream.range(0, count).forEach((i) -> call.send(to, new Prize(i)));
        }

        @Callable
        void plant(final Call call, final long delayMs)
        {
            call.schedule("prize", call.nowMs() + delayMs, new Prize(0));
            call.schedule("save", call.nowMs() + delayMs, new Save(0));
        }

        @Callable
        void offer(final Call call)
        {
            call.grant("sword", 1);
            call.offer(BOB, Map.of("sword", 1L), Map.of(), Long.MAX_VALUE);
        }

        @Callable
        void give(final Call call)
        {
            call.grant("sword", 1);
            call.transfer(BOB, "sword", 1);
            call.send(BOB, new Hit(0));
        }

        @Callable
        int total(final Call call)
        {
            return (int)call.balance("hits");
        }

        @On(Hook.TIMER)
        void hit(final Call call, final Hit hit)
        {
            call.grant("ordered", call.balance("hits") == hit.number ? 1 : 0);
            call.grant("hits", 1);
        }

        @On(Hook.TIMER)
        void save(final Call call, final Save save)
        {
            call.require(call.balance("saves") == save.number, "OUT_OF_ORDER");
            call.store(VaultGame.SAVES, "note", new UnsafeBuffer(new byte[1]));
            call.grant("saves", 1);
        }
    }

    @Service("shop")
    static final class Faulty
    {
        @On(Hook.TIMER)
        void tooMany(final Call call, final Prize prize)
        {
            IntStream.rangeClosed(0, Call.EFFECTS_MAX).forEach((i) -> call.grant("card-" + i, 1));
        }

        @Callable
        void deliver(final Call call, final int gems, final int added)
        {
            call.grant("gems", gems);
        }
    }

    @Service("shop")
    static final class Fixed
    {
        @On(Hook.TIMER)
        void pay(final Call call, final Prize prize)
        {
            call.require(call.balance("prizes") == prize.number, "OUT_OF_ORDER");
            call.grant("prizes", 1);
        }

        @Callable
        void deliver(final Call call, final int gems)
        {
            call.grant("gems", gems);
        }

        @On(Hook.ACCOUNT_CREATED)
        void welcome(final Call call)
        {
            call.grant("gift", 20);
            call.store(VaultGame.SAVES, "note", new UnsafeBuffer(new byte[2]));
            call.store(VaultGame.SAVES, "start", new UnsafeBuffer(new byte[3]));
        }

        @On(Hook.ACCOUNT_DELETED)
        void farewell(final Call call)
        {
            call.send(0, new Hit(0));
        }
    }

    @Service("shop")
    static final class Forge
    {
        @On(Hook.TIMER)
        void temper(final Call call, final Prize prize)
        {
            call.require(prize.number != 1, "DULL");
            call.spend("hits", 1);
            call.grant("prizes", 1);
        }
    }

    @Service
    static final class BadHooks
    {
        @On(Hook.ACCOUNT_CREATED)
        void welcome(final Call call)
        {
            call.grant("gift", -20);
        }

        @On(Hook.ACCOUNT_DELETED)
        void farewell(final Call call)
        {
            throw new IllegalStateException("on purpose");
        }
    }

    @Test
    void shouldPayTimersSendsAndOrdersSoonAfterTheFixingRelease()
    {
        final Supplier<Reply> order =
            () -> served.resultOf(served.services().call(BOB, "shop.deliver", "{\"a\":5}", 9));
        assertEquals(RefusalCode.ARGUMENTS_INVALID, order.get().code());
        served.call("courier.plant", 0);
        served.call("courier.prizes", BOB, 3);
        served.world.run(1_500);
        assertEquals(Collections.nCopies(4, "PAYLOAD_TOO_LARGE"), failed("code"));
        served.release(Courier.class);
        assertEquals(Collections.nCopies(4, "METHOD_UNKNOWN"), failed("code"));
        // Each attempt doubles the time until the next one.
        final String timer = workOf(ada).get(0);
        IntStream.range(0, 7).forEach((i) -> assertEquals(Outcome.WAITING, served.resultOf(work().retry(ada, timer))));

        served.release(Courier.class, Fixed.class);
        // A run that goes to a node which has just started may need its repeat after 2.5 s.
        served.world.run(2_500);
        assertEquals(List.of(1L, 3L), List.of(served.balance(ada, "prizes"), served.balance(BOB, "prizes")));
        assertEquals(List.of(), failed("code"));
        assertEquals(List.of(false, true), List.of(order.get().isRepeat(), order.get().isRepeat()));
        assertEquals(5, served.balance(BOB, "gems"));
    }

    @Test
    void shouldKeepTimersAndSendsThatABalanceRefusesButNotThoseThatTheMethodDeclines()
    {
        served.release(Courier.class, Forge.class);
        served.call("courier.plant", 0);
        served.call("courier.prizes", ada, 3);
        served.world.run(1_500);
        assertEquals(Collections.nCopies(3, "the method is refused with BALANCE_TOO_LOW"), failed("detail"));

        served.call("courier.hits", ada, 4);
        served.world.run(10_000);

        assertEquals(List.of(3L, 1L), List.of(served.balance(ada, "prizes"), served.balance(ada, "hits")));
        assertEquals(List.of(), failed("detail"));
    }

    @Test
    void shouldKeepHooksThroughAFaultAndAReleaseWithoutThem()
    {
        served.release(Courier.class, BadHooks.class);
        assertEquals("CALL_FAILED", served.call("courier.total"));
        assertThrows(CompletionException.class, () -> served.resultOf(served.services().hooks().settle(BOB)));
        served.release(Courier.class);
        assertEquals("0", served.call("courier.total"));
        assertEquals(Set.of("ACCOUNT_CREATED", "ACCOUNT_DELETED"), Set.copyOf(failed("name")));

        served.release(Courier.class, Fixed.class);
        served.await(() -> served.balance(ada, "gift") > 0 && served.balance(CLUSTER, "hits") > 0);
        served.resultOf(served.services().hooks().settle(BOB));
        assertEquals(List.of(20L, 1L), List.of(served.balance(ada, "gift"), served.balance(CLUSTER, "hits")));
        assertEquals(List.of(), failed("name"));
    }

    @Test
    void shouldKeepWhatAPlayerHasSavedBeforeTheLateWelcomeOfAnOldJar() throws ClassNotFoundException
    {
        served.release(new OldJarLoader(OwedWorkTest.class).loadClass(Courier.class.getName()), BadHooks.class);
        served.call("courier.saves", ada, 1);
        served.await(() -> served.balance(ada, "saves") == 1);

        served.release(Courier.class, Fixed.class);
        served.await(() -> served.balance(ada, "gift") == 20);

        assertEquals(List.of("note 1", "start 3"), served.store.rows().peek(ada).documents().stream()
            .filter((it) -> it.collection() == Keyword.of(VaultGame.SAVES))
            .map((it) -> it.name() + " " + it.contents().length).toList());
    }

    @Test
    void shouldDoInOrderBetweenTwoGamesWhatHasWaitedForTheSeat()
    {
        served.sit();
        served.resultOf(served.order(BOB, "courier.saves", ada, 5));
        served.order(BOB, "courier.hits", ada, 1);
        served.world.run(4_500);
        assertEquals(List.of(0L, 1L), List.of(served.balance(ada, "saves"), served.balance(ada, "hits")));

        served.leave();
        served.sit();
        assertEquals(5, served.balance(ada, "saves"));
    }

    @Test
    void shouldDoAHundredWaitingSendsBeforeTheNextGame()
    {
        served.sit();
        served.resultOf(served.order(BOB, "courier.saves", ada, 100));
        served.world.run(4_500);
        served.leave();
        served.sit();

        assertEquals(100, served.balance(ada, "saves"));
    }

    @Test
    void shouldSeatAPlayerWhoseWaitingWorkTakesLongerThanALoad()
    {
        served.sit();
        served.resultOf(served.order(BOB, "courier.saves", ada, 500));
        served.world.run(15_000);
        served.leave();
        served.sit();
        assertTrue(served.balance(ada, "saves") < 500);

        served.leave();
        served.await(() -> served.balance(ada, "saves") == 500);
    }

    @Test
    void shouldReturnWhatADeletedAccountHasNotTaken()
    {
        served.call("courier.prizes", BOB, 1);
        served.world.run(100);
        served.store.rows().setRejected(BOB, true);
        served.call("courier.hits", BOB, 1);
        served.world.run(100);
        served.store.rows().setRejected(BOB, false);
        served.resultOf(served.services().hooks().settle(BOB));
        served.store.rows().erase(BOB);
        served.world.run(4_500);
        assertEquals(List.of("returned", "returned"), failed("kind"));

        final List<String> ids = workOf(ada);
        assertEquals(Outcome.CANCELLED, served.resultOf(work().cancel(ada, ids.get(0))));
        assertEquals(Outcome.DONE, served.resultOf(work().retry(ada, ids.get(1))));
        assertEquals(Outcome.ABSENT, served.resultOf(work().retry(ada, ids.get(1))));
        assertEquals(Map.of("hits", 1L, "ordered", 1L), served.store.rows().peek(ada).balances());
    }

    @Test
    void shouldReturnAGiftWhoseReceiverIsErasedDuringAnOutage()
    {
        served.order(ada, "courier.give").thenRun(() -> served.store.rows().setAway(true));
        served.world.run(200);
        served.store.rows().setAway(false);
        served.store.rows().erase(BOB);
        served.world.run(4_500);

        workOf(ada).forEach((id) -> assertEquals(Outcome.DONE, served.resultOf(work().retry(ada, id))));
        assertEquals(List.of(1L, 1L), List.of(served.balance(ada, "sword"), served.balance(ada, "hits")));
    }

    @Test
    void shouldShowAndCancelOffersAndTimers()
    {
        served.call("courier.offer");
        served.call("courier.plant", 3_600_000);
        assertEquals(Map.of("sword", 1L), WorkOperations.offeredBy(served.store.rows().peek(ada)));
        assertEquals(Outcome.REFUSED, served.resultOf(work().retry(ada, workOf(ada).get(0))));

        workOf(ada).forEach((id) -> assertEquals(Outcome.CANCELLED, served.resultOf(work().cancel(ada, id))));
        assertEquals(List.of(), workOf(ada));
        assertEquals(Map.of("sword", 1L), served.store.rows().peek(ada).balances());
    }

    @Test
    void shouldKeepTheOrderOfSendsThroughLostRepliesAndARestart()
    {
        served.call("courier.hits", BOB, 100);
        served.store.store.faultsPerMille = 20;
        served.await(() -> served.balance(BOB, "hits") >= 30);
        served.store.store.faultsPerMille = 0;
        served.restart(served.store.worldNodes);
        served.await(() -> served.balance(BOB, "hits") == 100);

        assertEquals(100, served.balance(BOB, "ordered"));
    }

    /** The sends arrive faster than they run, so most of them wait at once. */
    @Test
    void shouldReadAFewRowsForEachOfManySendsToOneAccount()
    {
        final int senders = Boolean.getBoolean("broad") ? 50 : 25;
        final int hits = senders * 40;
        LongStream.rangeClosed(1, senders).forEach((sender) -> served.order(sender, "courier.hits", 0, 40));
        served.world.run(1_500);
        final long meanwhile = Long.parseLong(served.resultOf(served.order(0, "courier.total")).text());
        assertTrue(meanwhile > 0 && meanwhile < hits / 2, "hits: " + meanwhile);
        final long endMs = served.world.nowMs() + 60_000;
        while (served.balance(CLUSTER, "hits") < hits && served.world.nowMs() < endMs)
        {
            served.world.run(1_000);
        }

        assertEquals(hits, served.balance(CLUSTER, "hits"));
        assertTrue(served.store.store.documentsRead < 20 * hits, "rows: " + served.store.store.documentsRead);
    }

    private WorkOperations work()
    {
        return served.services().work();
    }

    private List<String> failed(final String field)
    {
        return served.resultOf(work().failed(0, 100)).findValuesAsText(field);
    }

    private List<String> workOf(final long accountId)
    {
        return served.resultOf(work().of(accountId, 0, 100)).findValuesAsText("id");
    }
}

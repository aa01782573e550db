package io.muster.failover.simulation.store;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.StoreLimits;
import io.muster.game.service.Call;
import io.muster.game.service.Callable;
import io.muster.game.service.Hook;
import io.muster.game.service.On;
import io.muster.game.service.Service;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A player arranges that Muster refuses each miss of a pack, and still cannot choose among draws. */
class KeptDrawsTest
{
    private static final String OPEN = "packs.open";
    private static final List<String> REFUSALS = List.of("DOCUMENT_IN_PLAY", "BALANCE_TOO_LOW", "BALANCE_TOO_HIGH",
        "KEY_CLAIMED", "OFFER_UNKNOWN", "RECEIVER_UNKNOWN", "WRITE_MALFORMED", "CALL_FAILED");

    private final ServedWorld served = new ServedWorld(Packs.class);

    record Chest()
    {
    }

    @Service
    static final class Packs
    {
        @On(Hook.ACCOUNT_CREATED)
        void welcome(final Call call)
        {
            call.grant("gold", 100_000);
            call.claim("taken");
        }

        /** Half of the draws are misses, which meet the obstacle unless the pack is the cheap one. */
        @Callable
        int open(final Call call, final int price, final int obstacle, final int unused)
        {
            call.spend("gold", price);
            final int drawn = call.random().nextInt(1_000_000);
            switch (drawn % 2 == 0 || price == 1 ? -1 : obstacle)
            {
                case -1 -> call.grant("rare", 1);
                case 0 -> call.store(VaultGame.SAVES, "misses", new UnsafeBuffer(new byte[1]));
                case 1 -> call.spend("dust", 1);
                case 2 -> call.grant("gold", StoreLimits.BALANCE_MAX);
                case 3 -> call.claim("taken");
                case 4 -> call.withdraw(1);
                case 5 -> call.transfer(call.accountId(), "gold", 1);
                case 6 -> call.grant("gold", -1);
                case 7 -> throw new IllegalStateException("on purpose");
                default -> call.require(false, "MISS");
            }
            return drawn;
        }

        /** The player chooses the price before the call. */
        @Callable
        int openChosen(final Call call)
        {
            return open(call, call.balance("cheap") > 0 ? 1 : 10, 0, 0);
        }

        @Callable
        void choose(final Call call, final int cheap)
        {
            call.spend("cheap", call.balance("cheap"));
            call.grant("cheap", cheap);
        }

        @Callable
        void bury(final Call call)
        {
            IntStream.range(0, 16).forEach((i) -> call.schedule("chest-" + i, 0, new Chest()));
        }

        @On(Hook.TIMER)
        void dig(final Call call, final Chest chest)
        {
            open(call, 10, 0, 0);
        }
    }

    @Test
    void shouldKeepAMissThroughOtherArgumentsACheapPackAndARestart()
    {
        served.sit();
        assertEquals(REFUSALS.get(0), firstRefusal(10, 0));
        for (int i = 0; i < 12; i++)
        {
            assertTrue(served.call(OPEN, 1, 0, 0).matches("[0-9]+"));
            assertEquals(REFUSALS.get(0), served.call(OPEN, 10, 0, i % 2 * i));
        }
        served.restart(served.store.worldNodes);
        IntStream.range(0, 8).forEach((i) -> assertEquals(RefusalCode.DOCUMENT_IN_PLAY,
            served.resultOf(served.order(served.ada, OPEN, 10, 0, i)).code()));

        served.leave();
        final List<String> drawn = IntStream.range(0, 6).mapToObj((i) -> served.call(OPEN, 10, 0, 5 - i)).toList();
        assertEquals(1, Integer.parseInt(drawn.get(0)) % 2);
        assertEquals(drawn.size(), Set.copyOf(drawn).size(), "a kept draw is applied once");
    }

    @Test
    void shouldKeepAMissAfterEachKindOfRefusalButTheAuthors()
    {
        assertEquals("CALL_DECLINED", firstRefusal(10, REFUSALS.size()));
        assertTrue(IntStream.range(0, 20).anyMatch((i) -> served.call(OPEN, 10, REFUSALS.size(), 0).matches("[0-9]+")));
        IntStream.range(1, REFUSALS.size()).forEach((obstacle) ->
        {
            assertEquals(REFUSALS.get(obstacle), firstRefusal(10, obstacle));
            IntStream.range(0, 6).forEach((i) ->
                assertEquals(REFUSALS.get(obstacle), served.call(OPEN, 10, obstacle, i)));
        });
    }

    @Test
    void shouldGiveNoNewDrawToAPlayerWithManyRefusedOutcomes()
    {
        served.sit();
        IntStream.range(10, 18).forEach((price) -> firstRefusal(price, 0));

        IntStream.range(20, 30).forEach((price) -> assertEquals(REFUSALS.get(0), served.call(OPEN, price, 0, 0)));
        served.leave();
        assertTrue(served.call(OPEN, 30, 0, 0).matches("[0-9]+"), "the limit ends with the seat");
    }

    @Test
    void shouldCountTheMissesThatACheaperChoiceUsesUp()
    {
        served.sit();
        for (int i = 0; i <= 8; i++)
        {
            served.call("packs.choose", 0);
            assertTrue(Stream.generate(() -> served.call("packs.openChosen")).limit(30).anyMatch(REFUSALS::contains));
            served.call("packs.choose", 1);
            assertEquals(i == 8, REFUSALS.contains(served.call("packs.openChosen")));
        }
    }

    @Test
    void shouldStillSellToAPlayerWhoWasOftenShortOfThePrice()
    {
        IntStream.range(200_000, 200_070)
            .forEach((price) -> assertEquals("BALANCE_TOO_LOW", served.call(OPEN, price, -1, 0)));

        assertTrue(served.call(OPEN, 10, -1, 0).matches("[0-9]+"));
    }

    @Test
    void shouldGiveAWaitingTimerTheSameDrawInEachAttempt()
    {
        served.sit();
        served.call("packs.bury");
        served.await(() ->
            !served.resultOf(served.services().work().of(served.ada, 0, 16)).toString().contains("scheduled"));
        final long rares = served.balance(served.ada, "rare");
        served.leave();
        served.await(() -> served.balance(served.ada, "gold") == 100_000L - 160);

        assertTrue(rares > 0 && rares < 16, "rares: " + rares);
        assertEquals(Map.of("gold", 100_000L - 160, "rare", rares), served.store.rows().peek(served.ada).balances());
    }

    private String firstRefusal(final int price, final int obstacle)
    {
        return Stream.generate(() -> served.call(OPEN, price, obstacle, 0)).limit(30)
            .filter((it) -> !it.matches("[0-9]+")).findFirst().orElseThrow();
    }
}

package io.muster.game;

import io.muster.game.service.Call;
import io.muster.game.service.CallRefusal;
import io.muster.game.service.Hook;
import io.muster.game.service.On;
import io.muster.game.service.Service;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class ServiceRehearsalTest
{
    private static final long ANN = 7;
    private static final long BOB = 8;

    private final ServiceRehearsal rehearsal = new ServiceRehearsal(Farm.class);

    @Service
    static final class Farm
    {
        record Harvest(int corn)
        {
        }

        @On(Hook.ACCOUNT_CREATED)
        void welcome(final Call call)
        {
            call.grant("coins", 10);
        }

        @On(Hook.TIMER)
        void harvest(final Call call, final Harvest harvest)
        {
            call.grant("corn", harvest.corn);
        }
    }

    private Map<String, Long> balancesOf(final long accountId)
    {
        return rehearsal.call(accountId, Call::balances);
    }

    private String codeOf(final long accountId, final Consumer<Call> method)
    {
        return assertThrows(CallRefusal.class, () -> rehearsal.run(accountId, method)).code();
    }

    @Test
    void shouldSendTheRecordOfAnInstanceOnlyWhenItFails()
    {
        final NewInstance barn =
            Destination.create("barn", GameParameters.of(new Farm.Harvest(2)).with("map", "hay").with("level", -3));
        rehearsal.run(ANN, (call) -> call.createPartyInstance(barn, new Farm.Harvest(4)));
        assertEquals(List.of(barn), rehearsal.instances(ANN));
        assertEquals(Map.of("coins", 10L), balancesOf(ANN));

        rehearsal.failInstance(ANN);

        assertEquals(List.of(), rehearsal.instances(ANN));
        assertEquals(Map.of("coins", 10L, "corn", 4L), balancesOf(ANN));
    }

    @Test
    void shouldCreateNoInstanceForARefusedCall()
    {
        final Consumer<Call> create =
            (call) -> call.createInstance(Destination.create("barn", GameParameters.NONE), new Farm.Harvest(1));

        assertEquals("BALANCE_TOO_LOW", codeOf(ANN, create.andThen((call) -> call.spend("key", 1))));
        assertEquals("WRITE_MALFORMED", codeOf(ANN, create.andThen(create)));
        assertEquals("ACCOUNT_REQUIRED", codeOf(0, create));
        assertEquals(List.of(), rehearsal.instances(ANN));
    }

    @Test
    void shouldApplyNothingOfARefusedCall()
    {
        assertEquals("BALANCE_TOO_LOW", codeOf(ANN, (call) ->
        {
            call.claim("voucher");
            call.schedule("field", call.nowMs(), new Farm.Harvest(1));
            call.transfer(BOB, "coins", 11);
        }));
        assertEquals("WRITE_MALFORMED", codeOf(ANN, (call) -> call.spend("coins", -5)));
        assertEquals("RECEIVER_UNKNOWN", codeOf(ANN, (call) -> call.transfer(ANN, "coins", 1)));
        rehearsal.advance(Duration.ofHours(1));

        assertEquals(Map.of("coins", 10L), balancesOf(ANN));
        rehearsal.run(BOB, (call) -> call.claim("voucher"));
        assertEquals("KEY_CLAIMED", codeOf(ANN, (call) -> call.claim("voucher")));
    }

    @Test
    void shouldFireOnlyTheLastTimerOfANameAtItsTime()
    {
        rehearsal.run(ANN, (call) -> call.schedule("field", call.nowMs() + 1_000, new Farm.Harvest(1)));
        rehearsal.run(ANN, (call) -> call.schedule("field", call.nowMs() + 2_000, new Farm.Harvest(4)));

        rehearsal.advance(Duration.ofMillis(1_999));
        assertEquals(Map.of("coins", 10L), balancesOf(ANN));
        rehearsal.advance(Duration.ofDays(1));
        assertEquals(Map.of("coins", 10L, "corn", 4L), balancesOf(ANN));
    }

    @Test
    void shouldCompleteAnOfferOnceAndRefundAnExpiredOne()
    {
        rehearsal.run(BOB, (call) -> call.grant("corn", 3));
        final Function<Call, Long> offer =
            (call) -> call.offer(BOB, Map.of("coins", 4L), Map.of("corn", 2L), call.nowMs() + 1_000);
        final long first = rehearsal.call(ANN, offer);
        final long second = rehearsal.call(ANN, offer);

        rehearsal.run(BOB, (call) -> call.accept(ANN, first));
        assertEquals("OFFER_UNKNOWN", codeOf(BOB, (call) -> call.accept(ANN, first)));
        assertEquals("BALANCE_TOO_LOW", codeOf(BOB, (call) -> call.accept(ANN, second)));
        rehearsal.advance(Duration.ofSeconds(1));

        assertEquals(Map.of("coins", 6L, "corn", 2L), balancesOf(ANN));
        assertEquals(Map.of("coins", 14L, "corn", 1L), balancesOf(BOB));
    }
}

package io.muster.failover.simulation.store;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.StoreLimits;
import io.muster.failover.simulation.node.SimulatedWorldNode;
import io.muster.game.Saved;
import io.muster.game.ServiceRehearsal;
import io.muster.game.service.Call;
import io.muster.game.service.CallRefusal;
import io.muster.game.service.Callable;
import io.muster.game.service.Hook;
import io.muster.game.service.On;
import io.muster.game.service.Service;
import io.muster.world.service.Reply;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Each call runs in the simulated cluster and in a rehearsal, and must have the same outcome in both. */
class CallLimitsTest
{
    private static final long BOB = 7;
    private static final String TOO_LARGE = "PAYLOAD_TOO_LARGE";

    private final ServedWorld served = new ServedWorld(Cards.class);
    private final ServiceRehearsal rehearsal = new ServiceRehearsal(Cards.class);
    private final long ada = served.ada;

    @Saved
    record Card(String text)
    {
    }

    record Wake()
    {
    }

    enum Deed
    {
        GRANT, GIVE, COUNT, SUM, TEXT, SAVE, LOAD, FORGET, REMIND, OFFER, ACCEPT, WITHDRAW, REGRET, WAKE
    }

    @Service
    static final class Cards
    {
        @Callable
        String act(final Call call, final int action, final long a, final long b)
        {
            final LongStream range = LongStream.range(a, b);
            final Object result = switch (Deed.values()[action])
            {
                case GRANT -> each(range, (name) -> call.grant(name, 1));
                case GIVE -> each(range, (name) -> call.transfer(BOB, name, 1));
                case COUNT -> call.balances().size();
                case SUM -> range.map((i) -> call.balance(nameOf(i))).sum();
                case TEXT -> each(LongStream.of(0), (name) -> call.grant(name, 1)) + "é".repeat((int)a);
                case SAVE -> each(range, (name) -> call.save(name, new Card("x".repeat(500))));
                case LOAD -> range.map((i) -> call.load(Card.class, nameOf(i)).text.length()).sum();
                case FORGET -> each(range, (name) -> call.delete(Card.class, name)) +
                    call.load(Card.class, nameOf(a)).text;
                case REMIND -> each(range, (name) -> call.schedule(name.strip(), Long.MAX_VALUE, new Wake()));
                case WAKE -> each(range, (name) -> call.schedule(name.strip(), call.nowMs(), new Wake()));
                case OFFER -> offer(call);
                case ACCEPT -> after(call, () -> call.accept(a, b));
                case WITHDRAW -> after(call, () -> call.withdraw(a));
                case REGRET -> after(call, () -> call.withdraw(offer(call)));
            };
            return result.toString();
        }

        @On(Hook.TIMER)
        void wake(final Call call, final Wake wake)
        {
            call.grant("woken", 1);
            call.schedule("next", Long.MAX_VALUE, wake);
        }

        private static long offer(final Call call)
        {
            return call.offer(BOB, Map.of(nameOf(0), 1L), Map.of(nameOf(1), 1L), Long.MAX_VALUE);
        }

        private static String after(final Call call, final Runnable trade)
        {
            trade.run();
            return call.balance(nameOf(0)) + " " + call.balances().get(nameOf(1));
        }

        private static String each(final LongStream numbers, final Consumer<String> effect)
        {
            numbers.mapToObj(Cards::nameOf).forEach(effect);
            return "";
        }

        /** The longest names make the longest messages. */
        private static String nameOf(final long number)
        {
            return (number + " ".repeat(StoreLimits.NAME_BYTES_MAX)).substring(0, StoreLimits.NAME_BYTES_MAX);
        }
    }

    @Test
    void shouldServeAnAccountWithThousandsOfAssets()
    {
        final int most = StoreLimits.ACCOUNT_BALANCES_MAX;
        check(TOO_LARGE, BOB, Deed.GRANT, 0, Call.EFFECTS_MAX + 1);
        for (int first = 0; first < most; first += Call.EFFECTS_MAX)
        {
            check("", BOB, Deed.GRANT, first, first + Call.EFFECTS_MAX);
        }

        check("OWNER_FULL", BOB, Deed.GRANT, most, most + 1);
        check("2", BOB, Deed.SUM, most - 2, most + 2);
        check("5000", BOB, Deed.SUM, 0, 5_000);
        check("" + most, BOB, Deed.COUNT, 0, 0);
        check("", ada, Deed.GRANT, most - 100, most + 1);
        check("RECEIVER_FULL", ada, Deed.GIVE, most, most + 1);
        check("", ada, Deed.GIVE, most - 100, most);
        served.world.run(500);
        check("200", BOB, Deed.SUM, most - 100, most);
    }

    @Test
    void shouldReturnALongResultAndRefuseItToAnOlderSdkBeforeTheCommit()
    {
        final int letters = Call.RESULT_BYTES_MAX / 2 - 1;
        check("é".repeat(letters), ada, Deed.TEXT, letters, 0);
        check(TOO_LARGE, ada, Deed.TEXT, letters + 1, 0);

        assertEquals(TOO_LARGE, served.call("cards.act", Deed.TEXT.ordinal(), 8_000, 0));
        check("1", ada, Deed.SUM, 0, 1);
    }

    @Test
    void shouldReadHundredsOfDocumentsByNameAndLimitTheTimers()
    {
        check("", ada, Deed.SAVE, 0, 600);
        check("35000", ada, Deed.LOAD, 0, 70);
        check("OWNER_FULL", ada, Deed.SAVE, 600, StoreLimits.OWNER_DOCUMENTS_MAX + 1);
        served.restart(served.world.nodes().stream().filter(SimulatedWorldNode.class::isInstance).toList());
        check("", ada, Deed.FORGET, 0, 1);
        check("299500", ada, Deed.LOAD, 0, 700);

        check("", ada, Deed.REMIND, 0, StoreLimits.OWNER_TIMERS_MAX);
        check("", ada, Deed.REMIND, 0, 2);
        check("OWNER_FULL", ada, Deed.REMIND, -1, 2);
    }

    @Test
    void shouldLetTheLastTimerOfAFullAccountScheduleItsSuccessor()
    {
        check("", ada, Deed.REMIND, 1, StoreLimits.OWNER_TIMERS_MAX);
        check("", ada, Deed.WAKE, 0, 1);
        served.world.run(1_500);

        check("1", ada, Deed.COUNT, 0, 0);
    }

    @Test
    void shouldShowATradeToTheReadsThatFollowIt()
    {
        for (final Backend backend : List.<Backend>of(this::onServer, this::inRehearsal))
        {
            backend.call(ada, Deed.GRANT, 0, 2);
            backend.call(BOB, Deed.GRANT, 0, 2);
            assertEquals("1 1", backend.call(ada, Deed.REGRET, 0, 0));
            final long first = Long.parseLong(backend.call(ada, Deed.OFFER, 0, 0));
            assertEquals("1 1", backend.call(ada, Deed.WITHDRAW, first, 0));
            assertEquals("OFFER_UNKNOWN", backend.call(BOB, Deed.ACCEPT, ada, first));
            final long second = Long.parseLong(backend.call(ada, Deed.OFFER, 0, 0));
            assertEquals("OFFER_UNKNOWN", backend.call(BOB + 1, Deed.ACCEPT, ada, second));
            assertEquals("2 null", backend.call(BOB, Deed.ACCEPT, ada, second));
        }
    }

    private interface Backend
    {
        String call(long accountId, Deed action, long a, long b);
    }

    private void check(final String expected, final long accountId, final Deed action, final long a, final long b)
    {
        assertEquals(expected, onServer(accountId, action, a, b), "the server");
        assertEquals(expected, inRehearsal(accountId, action, a, b), "the rehearsal");
    }

    private String onServer(final long accountId, final Deed action, final long a, final long b)
    {
        final Reply reply = served.resultOf(served.order(accountId, "cards.act", action.ordinal(), a, b));
        return reply.code() == RefusalCode.NONE ? reply.text().replace("\"", "") : reply.code().name();
    }

    private String inRehearsal(final long accountId, final Deed action, final long a, final long b)
    {
        try
        {
            return rehearsal.call(accountId, (call) -> new Cards().act(call, action.ordinal(), a, b));
        }
        catch (final CallRefusal refusal)
        {
            return refusal.code();
        }
    }
}

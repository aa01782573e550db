package io.muster.game.runner;

import io.muster.game.Account;
import io.muster.game.Config;
import io.muster.game.purchase.AppStore;
import io.muster.game.purchase.Receipt;
import io.muster.game.service.Call;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class OutdatedConfigTest
{
    @Config("stall")
    @Config.Public
    record Wares(int price, Map<String, Integer> stock)
    {
        Wares
        {
            stock = Map.copyOf(stock);
        }
    }

    private String verdict;

    @Test
    void shouldRefuseOnlyACallThatReadsTheFile()
    {
        final CallResult result = run((call) -> call.spend("gold", call.config(Wares.class).price));

        assertEquals(CallResult.OUTDATED, result.code());
        assertEquals(List.of(), result.effects());
        assertEquals(CallResult.NONE, run((call) -> call.spend("gold", 1)).code());
    }

    @Test
    void shouldTellOfTheChangeInsteadOfTheRefusalThatItCauses()
    {
        assertEquals(CallResult.OUTDATED,
            run((call) -> call.require(call.config(Wares.class).stock.containsKey("gem"), "NOT_FOR_SALE")).code());
    }

    @Test
    void shouldKeepOnlyADrawThatMayHaveLedToTheFile()
    {
        assertTrue(run((call) -> call.grant("gold", call.random().nextInt(5) + call.config(Wares.class).price))
            .hasDrawn());
        assertFalse(run((call) -> call.grant("gold", call.config(Wares.class).price + call.random().nextInt(5)))
            .hasDrawn());
    }

    @Test
    void shouldRedeemAReceiptAfterTheFileWasRead()
    {
        final Consumer<Call> method = (call) ->
        {
            call.grant("gold", call.config(Wares.class).price);
            call.redeem(new Receipt(AppStore.APPLE, "1"));
        };
        assertEquals(List.of(CallEffect.Verb.WANT), kindsOf(run(method)));

        verdict = "{\"store\":\"APPLE\",\"id\":\"1\",\"product\":\"gems\"}";

        assertEquals(List.of(CallEffect.Verb.ADD, CallEffect.Verb.READ, CallEffect.Verb.REDEEM), kindsOf(run(method)));
    }

    @Test
    void shouldPublishTheSameTextInEachProcess()
    {
        assertEquals("{'price':3,'stock':{'axe':1,'bow':2,'cap':3,'dye':4,'egg':5,'fig':6}}".replace('\'', '"'),
            ConfigFiles.check(List.of(Wares.class)).get("stall"));
    }

    private static List<CallEffect.Verb> kindsOf(final CallResult result)
    {
        return result.effects().stream().map(CallEffect::kind).toList();
    }

    private CallResult run(final Consumer<Call> method)
    {
        final RunningCall call = new RunningCall(new CallInput(1, "PLAYER", "stall.buy", "{}", 0,
            new UnsafeBuffer(new byte[32]), new Account(7, Map.of(), List.of()), null, null, (question) -> verdict,
            Call.RESULT_BYTES_MAX), false);
        return call.refusing("stall"::equals).run(() ->
        {
            method.accept(call);
            return "null";
        });
    }
}

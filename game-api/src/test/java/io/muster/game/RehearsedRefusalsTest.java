package io.muster.game;

import io.muster.game.service.Call;
import io.muster.game.service.CallRefusal;
import io.muster.game.service.Callable;
import io.muster.game.service.Hook;
import io.muster.game.service.On;
import io.muster.game.service.Service;
import io.muster.game.typed.Range;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** The refusals of a server that depend on a seat, on a later state of an account, or on a method's declaration. */
class RehearsedRefusalsTest implements GameType, Game
{
    private static final long ANN = 7;
    private static final long BOB = 8;

    private final ServiceRehearsal services = new ServiceRehearsal(Tailor.class);
    private final Rehearsal game = new Rehearsal(this, 1, services.store());

    @Saved
    record Coat(int size)
    {
    }

    record Trim()
    {
    }

    @Service
    static final class Tailor
    {
        @Callable
        int order(final Call call, @Range(min = 1, max = 9) final int size)
        {
            call.schedule("coat", call.nowMs(), new Coat(size));
            return size;
        }

        @On(Hook.TIMER)
        void sew(final Call call, final Coat coat)
        {
            call.save(coat);
        }

        @On(Hook.TIMER)
        void trim(final Call call, final Trim trim)
        {
            call.spend("lace", 1);
            call.grant("collar", 1);
        }
    }

    @Test
    void shouldRefuseASaveAndLetATimerWaitWhileAGameHoldsTheCollection()
    {
        game.join(0, "ann", ANN);
        assertEquals("DOCUMENT_IN_PLAY",
            assertThrows(CallRefusal.class, () -> services.run(ANN, (call) -> call.save(new Coat(1)))).code());
        services.call(ANN, (call) -> new Tailor().order(call, 2));
        assertEquals(new Coat(0), game.store().account(ANN).load(Coat.class));

        game.leave(0);
        services.advance(Duration.ofSeconds(1));

        assertEquals(new Coat(2), game.store().account(ANN).load(Coat.class));
    }

    @Test
    void shouldKeepATimerUntilTheAccountCanPay()
    {
        services.run(ANN, (call) -> call.schedule("trim", call.nowMs(), new Trim()));
        services.run(ANN, (call) -> call.grant("lace", 2));
        services.advance(Duration.ofMinutes(5));

        assertEquals(1, game.store().account(ANN).balance("collar"));
    }

    @Test
    void shouldCheckTheArgumentsOfACallByName()
    {
        assertEquals("9", services.call(ANN, "tailor.order", "{\"size\": 9}"));
        assertEquals("ARGUMENTS_INVALID",
            assertThrows(CallRefusal.class, () -> services.call(ANN, "tailor.order", "{\"size\": 10}")).code());
    }

    @Test
    void shouldOweARefundUntilTheAccountCanTakeIt()
    {
        services.run(ANN, (call) ->
        {
            call.grant("cloth", 5);
            call.offer(BOB, Map.of("cloth", 5L), Map.of(), call.nowMs());
            call.grant("cloth", Change.AMOUNT_MAX);
        });

        services.run(ANN, (call) -> call.spend("cloth", Change.AMOUNT_MAX));

        assertEquals(5, game.store().account(ANN).balance("cloth"));
    }

    @Override
    public String name()
    {
        return "fitting";
    }

    @Override
    public int seatsMax()
    {
        return 1;
    }

    @Override
    public List<DocumentCollection> collections()
    {
        return List.of(DocumentCollection.of("coat", 100));
    }

    @Override
    public Game newGame()
    {
        return this;
    }

    @Override
    public void init(final Stage stage)
    {
        // The seat alone holds the collection.
    }
}

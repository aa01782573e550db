package io.muster.failover.simulation.store;

import io.muster.game.Formerly;
import io.muster.game.Saved;
import io.muster.game.service.Call;
import io.muster.game.service.Callable;
import io.muster.game.service.Hook;
import io.muster.game.service.On;
import io.muster.game.service.Service;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Documents, timers and calls pass a release that renames all of them, and its rollback. */
class FormerNamesTest
{
    @Service
    static final class Orchard
    {
        @Saved
        record Trees(int planted)
        {
        }

        record Apples(int count)
        {
        }

        @Callable
        int plant(final Call call)
        {
            call.save(new Trees(call.load(Trees.class).planted() + 1));
            call.schedule("first", call.nowMs() + 20_000, new Apples(3));
            return call.load(Trees.class).planted();
        }

        @On(Hook.TIMER)
        void pick(final Call call, final Apples apples)
        {
            call.grant("earlier", apples.count());
        }
    }

    @Service
    @Formerly("Orchard")
    static final class Garden
    {
        @Saved
        @Formerly("Trees")
        record Beds(@Formerly("planted") int sown)
        {
        }

        @Formerly("Apples")
        record Fruit(@Formerly("count") int amount)
        {
        }

        @Callable
        @Formerly("plant")
        int sow(final Call call)
        {
            call.save(new Beds(call.load(Beds.class).sown() + 1));
            call.schedule("second", call.nowMs() + 20_000, new Fruit(5));
            return call.load(Beds.class).sown();
        }

        @On(Hook.TIMER)
        void pick(final Call call, final Fruit fruit)
        {
            call.grant("later", fruit.amount());
        }
    }

    @Test
    void shouldPayEachTimerInTheOtherVersionAndKeepTheDocument()
    {
        final ServedWorld served = new ServedWorld(Orchard.class);
        assertEquals("1", served.call("orchard.plant"));

        served.release(Garden.class);
        served.await(() -> served.balance(served.ada, "later") == 3);
        assertEquals("2", served.call("orchard.plant"));
        assertEquals(List.of("garden.pick", "garden.sow"), served.services().describe().findValuesAsText("method"));

        served.release(Orchard.class);
        served.await(() -> served.balance(served.ada, "earlier") == 5);
        assertEquals("3", served.call("orchard.plant"));
    }
}

package io.muster.failover.simulation.store;

import io.muster.game.service.Call;
import io.muster.game.service.Callable;
import io.muster.game.service.Service;
import io.muster.world.store.Change;
import io.muster.world.store.Commit;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A world node has a copy of an account that somebody else changes between two calls. */
class StaleCopiesTest
{
    private static final AtomicInteger RUNS = new AtomicInteger();

    private final ServedWorld served = new ServedWorld(Locks.class);

    @Service
    static final class Locks
    {
        @Callable
        long look(final Call call)
        {
            RUNS.incrementAndGet();
            return call.balance("keys");
        }

        @Callable
        long share(final Call call)
        {
            RUNS.incrementAndGet();
            return 100 / call.balance("keys");
        }

        @Callable(Callable.Callers.BACKEND)
        void give(final Call call, final long to)
        {
            call.grant("keys", 5);
            call.transfer(to, "keys", 5);
        }
    }

    @Test
    void shouldCountAFailureOnlyAfterAFreshRead()
    {
        served.call("locks.look");
        RUNS.set(0);
        assertEquals(List.of("CALL_FAILED", 2), List.of(served.call("locks.share"), RUNS.get()));

        served.store.rows().commit(Commit.of(served.ada, Change.add("keys", 5, "")));

        assertEquals("20", served.call("locks.share"));
    }

    @Test
    void shouldRunOnceAfterAChangeThroughTheSameNode()
    {
        served.resultOf(served.order(served.ada, "locks.look"));
        served.resultOf(served.order(0, "locks.give", served.ada));
        served.await(() -> served.balance(served.ada, "keys") == 5);
        served.world.run(100);
        RUNS.set(0);

        assertEquals("5", served.resultOf(served.order(served.ada, "locks.look")).text());
        assertEquals(1, RUNS.get());
    }
}

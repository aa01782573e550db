package io.muster.failover.simulation.store;

import io.muster.game.service.Call;
import io.muster.game.service.Callable;
import io.muster.game.service.Service;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A player's argument that exhausts the memory or the stack fails only that call. */
class FailingCallsTest
{
    private static final long BOB = 7;

    private final ServedWorld served = new ServedWorld(Mine.class);

    @Service
    static final class Mine
    {
        @Callable
        int wide(final Call call, final int cells)
        {
            call.grant("ore", 1);
            return new long[cells].length;
        }

        @Callable
        int deep(final Call call, final int levels)
        {
            call.grant("ore", 1);
            return depthOf(levels);
        }

        private static int depthOf(final int levels)
        {
            return levels == 0 ? 0 : 1 + depthOf(levels - 1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = { "mine.wide", "mine.deep" })
    void shouldServeOthersAndLaterThePlayerItself(final String method)
    {
        for (int i = 0; i < 3; i++)
        {
            assertEquals("CALL_FAILED", served.call(method, Integer.MAX_VALUE));
            assertEquals("5", served.resultOf(served.order(BOB, method, 5)).text());
        }
        assertEquals("5", served.call(method, 5));

        assertEquals(1, served.balance(served.ada, "ore"));
        assertEquals(3, served.balance(BOB, "ore"));
    }
}

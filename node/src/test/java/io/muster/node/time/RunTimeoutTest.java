package io.muster.node.time;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

class RunTimeoutTest
{
    private boolean hasExpired;

    @ParameterizedTest
    @CsvSource({ "false, 10", "true, 100" })
    void shouldExpireAfterItsSlicesHoweverLongTheyLast(final boolean isStarved, final int expected)
    {
        final RunTimeout timeout = new RunTimeout(() -> hasExpired = true);
        int slices = 0;
        for (; !hasExpired; slices++)
        {
            timeout.onSlice(isStarved);
        }

        assertEquals(expected, slices);
    }

    @Test
    void shouldEndAFutureThatNobodyCompletes()
    {
        assertEquals("late", RunTimeout.completeAfter(new CompletableFuture<>(), "late", 1, MILLISECONDS).join());
        assertInstanceOf(TimeoutException.class, assertThrows(CompletionException.class,
            RunTimeout.failAfter(new CompletableFuture<>(), 1, MILLISECONDS)::join).getCause());
    }
}

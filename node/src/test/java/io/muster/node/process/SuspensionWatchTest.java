package io.muster.node.process;

import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

class SuspensionWatchTest
{
    private static final long LIMIT_NS = TimeUnit.MILLISECONDS.toNanos(SuspensionWatch.LIMIT_MS);

    private final SuspensionWatch watch = new SuspensionWatch(0);

    @Test
    void shouldTolerateAnyNumberOfShortSuspensions()
    {
        for (int i = 1; i < 10; i++)
        {
            assertNull(watch.check(i * (LIMIT_NS - 1)));
        }
    }

    @Test
    void shouldReportALongSuspensionToEveryThread()
    {
        assertNull(watch.check(5));

        assertEquals(ErrorCode.SUSPENDED, watch.failure(LIMIT_NS + 5).error());
        assertEquals(ErrorCode.SUSPENDED, watch.check(LIMIT_NS + 6).error());
        assertEquals(ErrorCode.SUSPENDED, watch.failure(LIMIT_NS + 7).error());
    }
}

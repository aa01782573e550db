package io.muster.master;

import io.aeron.ErrorCode;
import io.aeron.cluster.client.ClusterEvent;
import io.aeron.cluster.client.ClusterException;
import io.aeron.exceptions.RegistrationException;
import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

class RepeatedErrorsTest
{
    private final CachedNanoClock clock = new CachedNanoClock();
    private final RepeatedErrors errors = new RepeatedErrors(clock);
    private int passedOn;

    private void fail(final Throwable error, final int times, final long intervalMs)
    {
        for (int i = 0; i < times; i++)
        {
            clock.advance(TimeUnit.MILLISECONDS.toNanos(intervalMs));
            errors.before((thrown) -> passedOn++).onError(error);
        }
    }

    @Test
    void shouldReportAProblemAsLongAsErrorsRepeat()
    {
        fail(new ClusterException("no recording log"), 60, 1_000);
        assertEquals(
            "this master keeps failing: 60 errors in 59 s, the last one ClusterException; see its log",
            errors.problem());

        clock.advance(TimeUnit.SECONDS.toNanos(6));

        assertNull(errors.problem());
        assertEquals(60, passedOn);
    }

    @Test
    void shouldIgnoreABurstAndRareErrors()
    {
        fail(new IllegalStateException(), 100, 10);
        assertNull(errors.problem());

        fail(new IllegalStateException(), 100, 6_000);
        assertNull(errors.problem());
    }

    @Test
    void shouldIgnoreErrorsThatAnotherProcessCauses()
    {
        fail(new ClusterEvent("leader heartbeat timeout"), 9, 1_000);
        assertNull(errors.problem());

        fail(new RegistrationException(1, ErrorCode.UNKNOWN_HOST.value(), ErrorCode.UNKNOWN_HOST, "peer"), 9, 1_000);
        assertNull(errors.problem());
    }
}

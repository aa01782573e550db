package io.muster.game.host;

import io.muster.game.progress.WorkerProgress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class InputDeferralTest
{
    private static final long MS = 1_000_000;

    private final WorkerProgress first = new WorkerProgress();
    private final WorkerProgress second = new WorkerProgress();
    private final InputDeferral deferral = new InputDeferral(List.of(first, second), 0);

    @Test
    void shouldDeferPacketsUntilShortlyBeforeTheEarliestTickAndNotUntilThatTickHasRun()
    {
        first.planTick(115 * MS);
        second.planTick(110 * MS);

        assertEquals(9 * MS + MS / 2, deferral.deferNs(500, 100 * MS));
        assertEquals(0, deferral.deferNs(550, 112 * MS));
        second.planTick(160 * MS);
        assertEquals(2 * MS + MS / 2, deferral.deferNs(550, 112 * MS));
    }

    @ParameterizedTest
    @CsvSource({ "0, 0", "29, 0", "30, 20", "2500, 20", "2501, 0" })
    void shouldDeferForALimitedTimeAndOnlyAtAModerateRate(final long packets, final long deferMs)
    {
        first.planTick(1_000 * MS);
        second.planTick(1_000 * MS);

        assertEquals(deferMs * MS, deferral.deferNs(packets, 100 * MS));
    }
}

package io.muster.master.election;

import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ConsensusWatchTest
{
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);

    private final ConsensusWatch watch = new ConsensusWatch();
    private final LongConsumer consensusModule = watch.before((nowMs) -> {});

    @Test
    void shouldDetectThatNothingProgresses()
    {
        consensusModule.accept(1);
        assertFalse(watch.isStuck(64, 0));
        assertFalse(watch.isStuck(64, MINUTE_NS - 1));
        assertTrue(watch.isStuck(64, MINUTE_NS));
    }

    @Test
    void shouldAcceptProgressOfEither()
    {
        consensusModule.accept(1);
        assertFalse(watch.isStuck(64, 0));
        assertFalse(watch.isStuck(128, MINUTE_NS));
        consensusModule.accept(2);
        assertFalse(watch.isStuck(128, 2 * MINUTE_NS));
    }

    /** A replica may replay its log for hours before it joins the cluster. */
    @Test
    void shouldNotLimitTheStart()
    {
        assertFalse(watch.isStuck(64, 0));
        assertFalse(watch.isStuck(64, 10 * MINUTE_NS));
    }
}

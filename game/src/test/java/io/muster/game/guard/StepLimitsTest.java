package io.muster.game.guard;

import io.muster.game.Player;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class StepLimitsTest
{
    private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);

    private long nowNs;
    private final StepLimits limits = new StepLimits(() -> nowNs, 2_000 * MS, 30_000 * MS);

    @Test
    void shouldGiveEachGameTheSameBudget()
    {
        assertEquals(List.of(2_000L, 2_000L), List.of(stopMs("Chess.input", false), stopMs("Tag.input", true)));
    }

    @Test
    void shouldHalveTheBudgetOfAMethodAtEachStopAndForgetThatLater()
    {
        assertEquals(List.of(2_000L, 1_000L, 500L, 250L, 200L, 200L),
            Stream.generate(() -> stopMs("Tag.input", false)).limit(6).toList());
        assertEquals(2_000, stopMs("Tag.tick", true));

        nowNs += StepLimits.FORGET_NS;

        assertEquals(2_000, stopMs("Tag.input", true));
    }

    @Test
    void shouldRefuseAPlayerAfterItsSecondStopAlsoAsANewUser()
    {
        limits.onStopped(new Player(1, "mallory"));
        assertFalse(limits.refuses(new Player(1, "mallory")));

        limits.onStopped(new Player(2, "mallory"));
        assertTrue(limits.refuses(new Player(3, "mallory")));
        assertFalse(limits.refuses(new Player(4, "ann")));

        nowNs += StepLimits.FORGET_NS;
        assertFalse(limits.refuses(new Player(3, "mallory")));
    }

    @Test
    void shouldRefuseAPlayerWhileItsInputHoldsAWorker() throws InterruptedException
    {
        final GameThread worker = new GameThread(() -> GameThread.noteInput(new Player(1, "mallory")), limits);
        worker.start();
        worker.join();

        worker.setStuck(true);
        assertTrue(limits.refuses(new Player(2, "mallory")));
        assertFalse(limits.refuses(new Player(3, "ann")));
        worker.setStuck(false);
        assertFalse(limits.refuses(new Player(2, "mallory")));
    }

    private long stopMs(final String entry, final boolean hasStandby)
    {
        return LongStream.iterate(50, (ms) -> ms + 50)
            .filter((ms) -> limits.isUsedUp(entry, hasStandby, ms * MS, ms * MS)).findFirst().orElseThrow();
    }
}

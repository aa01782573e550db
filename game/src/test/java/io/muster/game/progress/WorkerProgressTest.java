package io.muster.game.progress;

import io.muster.game.guard.GameThread;
import org.junit.jupiter.api.Test;

import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class WorkerProgressTest
{
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);

    private final WorkerProgress progress = new WorkerProgress();

    @Test
    void shouldCountOnlyTheProcessorTimeWhileTheWorkerIsRunnable() throws Exception
    {
        final FutureTask<Long> counted = new FutureTask<>(() ->
        {
            progress.startCycle();
            return progress.withoutWaitForProcessor(DAY_NS);
        });
        final Thread worker = new GameThread(counted, null);
        worker.start();
        worker.join();

        assertTrue(counted.get() > 0 && counted.get() < DAY_NS);
        assertEquals(DAY_NS, progress.withoutWaitForProcessor(DAY_NS));
    }
}

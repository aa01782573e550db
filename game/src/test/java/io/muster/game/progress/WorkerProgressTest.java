package io.muster.game.progress;

import io.muster.game.guard.GameThread;
import org.junit.jupiter.api.Test;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class WorkerProgressTest
{
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);

    private final AtomicLong loadedClasses = new AtomicLong();
    private final WorkerProgress progress = new WorkerProgress(loadedClasses::get);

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

    @Test
    void shouldCountTheWaitForAMonitorUnlessOtherThreadsLoadClasses() throws Exception
    {
        final Object loader = new Object();
        final Thread worker = new GameThread(() ->
        {
            progress.startCycle();
            synchronized (loader)
            {
                progress.endCycle();
            }
        }, null);
        synchronized (loader)
        {
            worker.start();
            while (worker.getState() != Thread.State.BLOCKED || progress.cycles() == 0)
            {
                Thread.yield();
            }

            assertEquals(DAY_NS, progress.withoutWaitForProcessor(DAY_NS));
            loadedClasses.incrementAndGet();
            assertTrue(progress.withoutWaitForProcessor(DAY_NS) < DAY_NS);
            assertEquals(DAY_NS, progress.withoutWaitForProcessor(DAY_NS));
        }
        worker.join();
    }

    @Test
    void shouldNotCountTheWaitInAClassLoaderThatMakesNoProgress() throws Exception
    {
        final CompletableFuture<Class<?>> loaded = new CompletableFuture<>();
        final ClassLoader loader = new ClassLoader(null)
        {
            @Override
            protected Class<?> findClass(final String name)
            {
                return loaded.join();
            }
        };

        assertEquals(0, countedWhileWaiting(() -> loader.loadClass("Slow"), () -> loaded.complete(Object.class)));
    }

    @Test
    void shouldCountTheWaitOfAGame() throws Exception
    {
        final CompletableFuture<Object> reply = new CompletableFuture<>();

        assertEquals(DAY_NS, countedWhileWaiting(reply::join, () -> reply.complete("")));
    }

    private long countedWhileWaiting(final Callable<Object> step, final Runnable release) throws Exception
    {
        final Thread worker = new GameThread(new FutureTask<>(() ->
        {
            progress.startCycle();
            progress.startCall(1);
            return step.call();
        }), null);
        worker.start();
        while (worker.getState() != Thread.State.WAITING)
        {
            Thread.yield();
        }
        final long countedNs = progress.withoutWaitForProcessor(DAY_NS);
        release.run();
        worker.join();
        return countedNs;
    }
}

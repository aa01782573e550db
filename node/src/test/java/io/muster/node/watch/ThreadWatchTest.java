package io.muster.node.watch;

import org.agrona.concurrent.NoOpIdleStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ThreadWatchTest
{
    private static final long LIMIT_NS = TimeUnit.SECONDS.toNanos(ThreadWatch.HANGING_S);

    private final ThreadWatch watch = new ThreadWatch();
    private final CountDownLatch end = new CountDownLatch(1);
    private Thread hanging;

    @AfterEach
    void stop() throws InterruptedException
    {
        end.countDown();
        if (hanging != null)
        {
            hanging.join();
        }
    }

    @Test
    void shouldNameAThreadThatHangs() throws InterruptedException
    {
        final WatchedThread agent = hang();

        assertNull(watch.problem(agent.cycledNs() + LIMIT_NS - 1));
        assertEquals("the thread agent has hung for 30 s", watch.problem(agent.cycledNs() + LIMIT_NS));
    }

    @Test
    void shouldIgnoreThreadsThatHaveEndedOrNeverBegan() throws InterruptedException
    {
        watch.watch(NoOpIdleStrategy.INSTANCE);
        final WatchedThread agent = hang();
        stop();

        assertNull(watch.problem(agent.cycledNs() + LIMIT_NS));
    }

    @Test
    void shouldCountTheLatestIdleStrategyOfAThread()
    {
        final WatchedThread early = watch.watch(NoOpIdleStrategy.INSTANCE);
        final WatchedThread late = watch.watch(NoOpIdleStrategy.INSTANCE);
        early.idle(0);
        while (late.cycledNs() <= early.cycledNs())
        {
            late.idle();
        }

        assertNull(watch.problem(early.cycledNs() + LIMIT_NS));
        assertTrue(watch.problem(late.cycledNs() + LIMIT_NS).contains(Thread.currentThread().getName()));
    }

    /** The class names are internals of the JDK, so a new version may change them. */
    @Test
    void shouldRecogniseAThreadThatWaitsForADisk() throws IOException
    {
        assertFalse(ThreadWatch.isWaitingForDisk(Thread.currentThread().getStackTrace()));
        try (FileChannel full = FileChannel.open(Path.of("/dev/full"), StandardOpenOption.WRITE))
        {
            full.write(ByteBuffer.allocate(1));
        }
        catch (final IOException ex)
        {
            assertTrue(ThreadWatch.isWaitingForDisk(ex.getStackTrace()));
        }
    }

    private WatchedThread hang() throws InterruptedException
    {
        final WatchedThread agent = watch.watch(NoOpIdleStrategy.INSTANCE);
        final CountDownLatch hasCycled = new CountDownLatch(1);
        hanging = new Thread(() ->
        {
            agent.idle(1);
            hasCycled.countDown();
            try
            {
                end.await();
            }
            catch (final InterruptedException ex)
            {
                Thread.currentThread().interrupt();
            }
        }, "agent");
        hanging.start();
        hasCycled.await();
        return agent;
    }
}

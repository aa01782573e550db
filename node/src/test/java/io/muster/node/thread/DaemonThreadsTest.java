package io.muster.node.thread;

import org.junit.jupiter.api.Test;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertTrue;

class DaemonThreadsTest
{
    @Test
    void shouldRepeatATaskThatHasMetAFullHeap() throws InterruptedException
    {
        final CountDownLatch runs = new CountDownLatch(2);
        final ScheduledExecutorService thread = DaemonThreads.scheduled("test");
        try
        {
            thread.scheduleWithFixedDelay(() ->
            {
                runs.countDown();
                throw new OutOfMemoryError();
            }, 0, 1, TimeUnit.MILLISECONDS);

            assertTrue(runs.await(60, TimeUnit.SECONDS));
        }
        finally
        {
            thread.shutdown();
        }
    }
}

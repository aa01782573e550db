package io.muster.node;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The progress of real processes is read from the operating system, in real time. */
@Tag("nodes")
class ProgressDeadlineIT
{
    @Test
    void shouldMeasureRealProcesses() throws IOException
    {
        final Process loop = new ProcessBuilder("sh", "-c", "while :; do :; done").start();
        final Process sleep = new ProcessBuilder("sleep", "60").start();
        try
        {
            final long limitNs = TimeUnit.SECONDS.toNanos(2);
            final ProgressDeadline busy =
                new ProgressDeadline(limitNs, () -> Stream.of(loop.toHandle()), () -> 0);
            final ProgressDeadline idle =
                new ProgressDeadline(limitNs, () -> Stream.of(sleep.toHandle()), () -> 0);
            Await.delay(2_100);

            assertFalse(busy.hasPassed());
            assertTrue(idle.hasPassed());
        }
        finally
        {
            loop.destroyForcibly();
            sleep.destroyForcibly();
        }
    }
}

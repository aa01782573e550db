package io.muster.master.handover;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.muster.node.Await;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import static org.junit.jupiter.api.Assertions.assertFalse;

class ElectionTriggerTest
{
    /** An exception would end the leader. The second refusal shows that the trigger has read the first. */
    @Test
    void shouldTryAgainWhenTheDriverRefusesTheStream(@TempDir final Path dir)
    {
        final AtomicInteger refusals = new AtomicInteger();
        final AtomicLong skippedNs = new AtomicLong();
        final String name = dir.resolve("driver").toString();
        try (MediaDriver driver = MediaDriver.launch(new MediaDriver.Context().aeronDirectoryName(name)
            .threadingMode(ThreadingMode.SHARED).errorHandler((refusal) -> refusals.incrementAndGet()));
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName())
                .nanoClock(() -> System.nanoTime() + skippedNs.get()));
            ElectionTrigger trigger = new ElectionTrigger(aeron, "127.0.0.1:no-port"))
        {
            Await.until("a second attempt", () -> refusals.get() >= 2, () ->
            {
                assertFalse(trigger.fire(1));
                skippedNs.set(Math.min(TimeUnit.SECONDS.toNanos(2), skippedNs.get() + 10_000_000));
            });
        }
    }
}

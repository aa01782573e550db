package io.muster.master.disk;

import io.aeron.archive.client.ArchiveException;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

class ArchiveThreadTest
{
    @Test
    void shouldEndAWaitForAnArchiveThatHasEnded() throws InterruptedException
    {
        final ArchiveThread archive = new ArchiveThread();
        final IdleStrategy wait = archive.whileAlive(NoOpIdleStrategy.INSTANCE);
        final Thread thread = archive.newThread(Thread::yield);
        assertDoesNotThrow(() -> wait.idle(0));

        thread.start();
        thread.join();
        assertThrows(ArchiveException.class, wait::idle);
        assertThrows(ArchiveException.class, () -> wait.idle(0));

        archive.newThread(Thread::yield);
        assertDoesNotThrow(() -> wait.idle(0));
    }
}

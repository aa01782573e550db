package io.muster.node.machine;

import io.muster.node.Await;
import org.junit.jupiter.api.Test;

import java.io.IOException;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ProcessIdsTest
{
    @Test
    void shouldRecogniseAReusedProcessId() throws IOException, InterruptedException
    {
        final Process process = new ProcessBuilder("sleep", "60").start();
        try
        {
            final long nowMs = System.currentTimeMillis();

            assertTrue(ProcessIds.wasRunning(process.pid(), nowMs));
            assertFalse(ProcessIds.wasRunning(process.pid(), nowMs - 5_000), "it started later");
            assertFalse(ProcessIds.wasRunning(ProcessHandle.current().pid(), nowMs), "this process");
        }
        finally
        {
            process.destroyForcibly().waitFor();
        }
        assertFalse(ProcessIds.wasRunning(process.pid(), System.currentTimeMillis()), "it has ended");
    }

    /**
     * The shell becomes a program that does not wait for the child, as the first process of many containers. The child
     * ends later than that: the shell itself would wait for it.
     */
    @Test
    void shouldRecogniseAProcessWhoseParentHasNotNoticedItsEnd() throws IOException
    {
        final Process parent = new ProcessBuilder("sh", "-c", "sleep 1 & echo $!; exec sleep 60").start();
        try
        {
            final long child = Long.parseLong(parent.inputReader().readLine());
            Await.until(10, () -> "the end of " + child, () ->
                !ProcessIds.wasRunning(child, System.currentTimeMillis()));
            assertTrue(ProcessHandle.of(child).isPresent());
        }
        finally
        {
            parent.destroyForcibly();
        }
    }
}

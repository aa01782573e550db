package io.muster.node.machine;

import io.muster.node.Await;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import java.io.IOException;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ProcessIdsTest
{
    @Test
    void shouldRecogniseAReusedProcessId() throws IOException, InterruptedException
    {
        final long beforeMs = System.currentTimeMillis();
        final Process process = new ProcessBuilder("cat").start();
        try
        {
            final long nowMs = System.currentTimeMillis();

            assertTrue(ProcessIds.wasRunning(process.pid(), nowMs));
            assertFalse(ProcessIds.wasRunning(process.pid(), beforeMs - 5_000), "it started later");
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
     * is killed later than that: the shell itself would wait for it.
     */
    @Test
    void shouldRecogniseAProcessWhoseParentHasNotNoticedItsEnd() throws IOException
    {
        final Process parent = new ProcessBuilder("sh", "-c", "sleep 900 & echo $!; exec cat").start();
        try
        {
            final long child = Long.parseLong(parent.inputReader().readLine());
            parent.outputWriter().append("echoed by cat\n").flush();
            assertEquals("echoed by cat", parent.inputReader().readLine());
            ProcessHandle.of(child).orElseThrow().destroyForcibly();
            Await.until(60, () -> "the end of " + child, () ->
                !ProcessIds.wasRunning(child, System.currentTimeMillis()));
            assertTrue(ProcessHandle.of(child).isPresent());
        }
        finally
        {
            parent.destroyForcibly();
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldKnowTheStartAndTheMappedFilesOfAnotherProcess() throws IOException
    {
        final Process process = new ProcessBuilder("/bin/sh", "-c", "echo; read line").start();
        try
        {
            process.inputReader().readLine();

            assertEquals(process.info().startInstant().orElseThrow().toEpochMilli(),
                ProcessIds.startMs(process.toHandle()), 1_000);
            assertTrue(ProcessIds.hasMapped(process.pid(), Path.of("/bin/sh")));
            assertFalse(ProcessIds.hasMapped(process.pid(), Path.of(System.getProperty("java.home"), "bin", "java")));
        }
        finally
        {
            process.destroyForcibly();
        }
    }
}

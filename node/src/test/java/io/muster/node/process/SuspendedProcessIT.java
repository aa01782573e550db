package io.muster.node.process;

import io.muster.node.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.BufferedReader;

import static io.muster.node.process.ProbeProcesses.errorsOf;
import static io.muster.node.process.ProbeProcesses.exitStatus;
import static io.muster.node.process.ProbeProcesses.reader;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Suspends a real process for longer than {@link SuspensionWatch#LIMIT_MS}. */
@Tag("nodes")
class SuspendedProcessIT
{
    private static final int SUSPENDED_MS = 12_000;

    private final ProbeProcesses probes = new ProbeProcesses();

    @AfterEach
    void endProcesses()
    {
        probes.close();
    }

    @Test
    void shouldEndAtOnceAfterALongSuspension() throws Exception
    {
        final Process process = probes.start();
        final BufferedReader out = reader(process);
        assertEquals("ready probe 7", out.readLine());

        signal(process, "STOP");
        Await.delay(SUSPENDED_MS);
        assertTrue(process.isAlive());
        signal(process, "CONT");

        final String errors = errorsOf(process);
        assertTrue(errors.matches("muster: M0121 the process was suspended for \\d+ ms\nhint: .*\n"), errors);
        assertEquals(3, exitStatus(process));
        assertNull(out.readLine(), "halted, not closed");
    }

    private static void signal(final Process process, final String name) throws Exception
    {
        assertEquals(0, new ProcessBuilder("kill", "-" + name, Long.toString(process.pid())).start().waitFor());
    }
}

package io.muster.operations.host;

import io.muster.operations.host.ClusterFile.ProcessEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

class HostedProcessTest
{
    private final RestartDelay delay = new RestartDelay(0);
    private long nowMs;

    /** Lets the node run for a time, and returns the delay until its restart. */
    private long delayAfter(final long runMs)
    {
        nowMs += runMs;
        final long stoppedMs = nowMs;
        while (!delay.isDue(nowMs))
        {
            nowMs += 100;
        }
        return nowMs - stoppedMs;
    }

    @Test
    void shouldWaitLongerWhileANodeKeepsStopping()
    {
        for (final long expectedMs : new long[]{1_000, 2_000, 4_000, 8_000, 16_000, 32_000, 60_000, 60_000})
        {
            assertEquals(expectedMs, delayAfter(5_000));
        }
    }

    @Test
    void shouldRestartANodeSoonThatHasRunForLong()
    {
        delayAfter(0);
        delayAfter(0);

        assertEquals(1_000, delayAfter(60_000));
        assertEquals(2_000, delayAfter(0));
    }

    /** Otherwise a restart with a broken build would seem to succeed. */
    @Test
    void shouldNotReturnToThePreviousBuildWhenTheRequestedOneDoesNotStart(@TempDir final Path folder) throws IOException
    {
        final HostSettings settings = new HostSettings("127.0.0.1", 1, "", "", folder.toString(), null,
            folder.toString(), Map.of("game-1", List.of("/bin/true")),
            Map.of("game-1", List.of("{build}/muster")));
        final HostedProcess process = new HostedProcess(settings, ProcessEntry.unstarted("game-1").stopped(), 0);

        process.start("empty", 0);

        assertThrows(IOException.class, () -> process.poll(0));
        assertEquals(HostedProcess.Phase.FAILED, process.phase());
        assertNull(process.poll(1));
        assertThrows(IOException.class, () -> process.poll(10_000));
    }

    @Test
    void shouldFindTheErrorThatEndedTheLastRun()
    {
        assertEquals("M0120 the driver", ProcessFiles.lastError(
            "muster: M0110 a port\nready game 21\nmuster: M0143 a clock\nmuster: M0120 the driver\nhint: restart\n"));
        assertNull(ProcessFiles.lastError("muster: M0110 a port\nready game 21\nmuster: survived\n"));
    }

    @Test
    void shouldNotBlameAnOutageThatHasEnded()
    {
        final String error = "M0505 shard 1 of the store is away: refused";

        assertNull(ProcessFiles.lastError("muster: " + error + "\nmuster: shard 1 of the store is back\n"));
        assertEquals(error, ProcessFiles.lastError("muster: " + error + "\nmuster: shard 2 of the store is back\n"));
    }
}

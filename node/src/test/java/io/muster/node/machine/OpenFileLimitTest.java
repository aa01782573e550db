package io.muster.node.machine;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class OpenFileLimitTest
{
    private final OpenFileLimit limit = new OpenFileLimit(1_024);

    @Test
    void shouldReserveFilesForOtherPurposes()
    {
        assertEquals(524, limit.connectionsMax());
        limit.require(524);

        final CodedException refusal = assertThrows(CodedException.class, () -> limit.require(525));

        assertEquals(ErrorCode.OPEN_FILES_SHORT, refusal.error());
        assertEquals("M0256 525 connections need 1,025 open files, and a process may open 1,024", refusal.getMessage());
    }

    @Test
    void shouldKnowTheLimitOfThisProcess()
    {
        assertTrue(OpenFileLimit.ofThisProcess().connectionsMax() > 0);
    }

    @Test
    void shouldReportALowLimitWithNumbersAndARemedy()
    {
        final List<String> warnings = new ArrayList<>();

        limit.warn(OpenFileLimit.OF_NODES, warnings::add);
        new OpenFileLimit(256).warn(new OpenFileLimit.SocketDemand(10_000, "players"), warnings::add);

        assertEquals(1, warnings.size());
        assertEquals("muster: M0870 the limit of open files is 256, but the process may need 10,500: 10,000 sockets " +
            "for players, and 500 other files", warnings.get(0).lines().findFirst().orElseThrow());
        assertTrue(warnings.get(0).contains("ulimit -n") && warnings.get(0).contains("LimitNOFILE"));
    }

    @Test
    void shouldNameTheLimitInAFailureThatItHasCaused()
    {
        final Throwable other = new IOException("Too many open files in system");

        final Throwable explained = limit.explain(new UncheckedIOException(new IOException("Too many open files")));

        assertTrue(explained.getMessage().startsWith("M0871 the process has reached its limit of 1,024 open files"));
        assertEquals(other, limit.explain(other));
    }
}

package io.muster.console.command;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.Test;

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
}

package io.muster.operations.host;

import io.muster.operations.host.ClusterFile.ProcessEntry;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ProcessEntryTest
{
    @ParameterizedTest
    @CsvSource({ "0, true", "5000, true", "-5000, true", "5010, false", "3600000, false" })
    void shouldTellAStepOfTheClockFromAnotherProcessWithTheSameId(final long shiftMs, final boolean isSame)
    {
        final ProcessEntry own = ProcessEntry.of("game-1", ProcessHandle.current());
        final ProcessEntry read =
            new ProcessEntry("game-1", own.pid(), own.beganMs() + shiftMs, 0, 0, null, null, false);

        assertEquals(isSame, read.process().isPresent());
    }
}

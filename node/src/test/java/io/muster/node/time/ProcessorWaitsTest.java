package io.muster.node.time;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

class ProcessorWaitsTest
{
    @ParameterizedTest
    @CsvSource({ "50, 900, true", "400, 600, false", "10, 300, false", "1000, 0, false" })
    void shouldFindAThreadThatMostlyWaits(
        final long ranNs, final long waitedNs, final boolean isStarved, @TempDir final Path folder) throws IOException
    {
        final Path file = Files.writeString(folder.resolve("schedstat"), "70000 5000 12\n");
        final ProcessorWaits waits = new ProcessorWaits();
        waits.add(folder.resolve("missing").toString());
        waits.add(file.toString());
        assertFalse(waits.isAnyStarved(1_000));

        Files.writeString(file, (70_000 + ranNs) + " " + (5_000 + waitedNs) + " 13\n");

        assertEquals(isStarved, waits.isAnyStarved(1_000));
        assertFalse(waits.isAnyStarved(1_000));
    }
}

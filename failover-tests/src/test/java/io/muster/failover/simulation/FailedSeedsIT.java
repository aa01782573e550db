package io.muster.failover.simulation;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertFalse;

/**
 * Runs the seeds that once failed. Every change of the simulation gives a seed another history, so a seed does not
 * guard against its defect: a scenario or a mutant does.
 */
@Tag("simulation")
class FailedSeedsIT
{
    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void shouldHoldForEverySeedThatOnceFailed() throws IOException
    {
        try (InputStream seeds = FailedSeedsIT.class.getResourceAsStream("failed-seeds.txt"))
        {
            final List<String> lines = new String(seeds.readAllBytes(), StandardCharsets.UTF_8).lines()
                .filter((line) -> !line.startsWith("#")).toList();
            assertFalse(lines.isEmpty());
            lines.parallelStream().map((line) -> line.split(" "))
                .forEach((words) -> SimulationTest.run(
                    SimulationFocus.valueOf(words[0]), Long.parseLong(words[1]), Integer.parseInt(words[2])));
        }
    }
}

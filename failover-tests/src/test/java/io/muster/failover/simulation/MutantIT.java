package io.muster.failover.simulation;

import io.muster.failover.simulation.mutant.Mutant;
import io.muster.failover.simulation.mutant.MutantRunner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

/** The simulation finds inserted defects that need a search. */
@Tag("simulation")
class MutantIT
{
    @Test
    void shouldCompileEveryDefect(@TempDir final Path folder) throws IOException
    {
        final MutantRunner runner =
            new MutantRunner(Path.of(System.getProperty("muster.root")), List.of(), MutantReport.classPath());
        for (final Mutant mutant : Mutant.all())
        {
            final Path classes = Files.createTempDirectory(folder, "mutant");
            assertDoesNotThrow(() -> runner.compile(mutant, classes), mutant.name());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "events are sent before a second replica confirms the state",
        "a batch that was applied is applied again",
        "a node processes an event twice",
        "a freed seat is not found",
        "a seat is not freed when its player leaves",
        "match: a distance is not checked",
        "match: a ticket that has ended is placed" })
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void shouldFind(final String name)
    {
        MutantTest.assertFound(name, MutantReport.SEEDS_MAX);
    }
}

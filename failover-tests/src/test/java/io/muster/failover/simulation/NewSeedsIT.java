package io.muster.failover.simulation;

import io.muster.console.Muster;
import io.muster.failover.MusterProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Simulates seeds that no earlier run has had. A failure prints the command that repeats it. */
@Tag("simulation")
class NewSeedsIT
{
    private static final int ENDS_S = 600;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = { "--minutes 1.5", "--match --minutes 0.5" })
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void shouldHoldForNewSeeds(final String options)
    {
        final List<String> command = new ArrayList<>(Muster.inOwnJvm(List.of("-XX:+UseSerialGC")));
        command.addAll(List.of(("simulate " + options).split(" ")));

        final MusterProcess simulation = MusterProcess.start(folder, command).awaitEnd(ENDS_S);

        System.out.println(simulation.out().replaceAll("(?m)^ +\\d+ s .*\n", ""));
        assertEquals(0, simulation.exitStatus(), simulation::text);
    }
}

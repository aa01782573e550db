package io.muster.failover.simulation;

import io.muster.console.Muster;
import io.muster.failover.MusterProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Simulates new seeds beside the other tests with the tag "alone", which often wait. With the lowest priority it gets
 * only the processor time that they leave.
 */
@Tag("alone")
@Execution(ExecutionMode.CONCURRENT)
class NewSeedsTest
{
    private static final int ENDS_S = 600;

    @TempDir
    private Path folder;

    /** The last seed may wait long for a processor. */
    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void shouldHoldForNewSeeds()
    {
        final List<String> command = new ArrayList<>(List.of("nice", "-n", "19"));
        command.addAll(Muster.inOwnJvm(List.of("-XX:+UseSerialGC")));
        command.addAll(List.of("simulate", "--threads", "1", "--minutes", "5"));

        final MusterProcess simulation = MusterProcess.start(folder, command).awaitEnd(ENDS_S);

        System.out.println(simulation.out().replaceAll("(?m)^ +\\d+ s .*\n", ""));
        assertEquals(0, simulation.exitStatus(), simulation::text);
    }
}

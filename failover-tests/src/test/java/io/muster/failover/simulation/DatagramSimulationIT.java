package io.muster.failover.simulation;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("simulation")
class DatagramSimulationIT
{
    private static final int SEEDS = 20;

    @Test
    void shouldKeepEveryPromiseUnderFaults()
    {
        final long messages = LongStream.rangeClosed(1, SEEDS).map((it) -> DatagramScenarioTest.run(it).messages).sum();

        assertTrue(messages > 10_000, "only " + messages + " messages came in datagrams");
    }
}

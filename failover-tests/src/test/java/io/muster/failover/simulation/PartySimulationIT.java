package io.muster.failover.simulation;

import io.muster.failover.simulation.party.PartyFeature;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Simulates fixed seeds in which parties enter rooms and queues under faults. */
@Tag("simulation")
class PartySimulationIT
{
    private static final int SEEDS = 6;

    @Test
    void shouldKeepEveryPromiseUnderFaults()
    {
        final int seats = LongStream.rangeClosed(1, SEEDS)
            .mapToObj((seed) -> SimulationTest.run(SimulationFocus.PARTY, seed, SimulationFocus.PARTY.steps()))
            .flatMap((simulation) -> simulation.features().stream())
            .mapToInt((feature) -> feature instanceof PartyFeature parties ? parties.seatsWithOthers() : 0).sum();

        assertTrue(seats > 0, "no party was seated");
    }
}

package io.muster.failover.simulation;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.concurrent.TimeUnit;

/** The simulation finds inserted defects that need a search. */
@Tag("simulation")
class MutantIT
{
    @ParameterizedTest
    @ValueSource(strings = {
        "events are sent before a second replica confirms the state",
        "a batch that was applied is applied again",
        "a freed seat is not found",
        "a node processes an event twice",
        "match: a ticket that has ended is placed" })
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void shouldFind(final String name)
    {
        MutantTest.assertFound(name, MutantReport.SEEDS_MAX);
    }
}

package io.muster.failover.simulation.model;

import org.junit.jupiter.api.Tag;

@Tag("simulation")
class EngineModelIT extends EngineModelTest
{
    @Override
    int runs()
    {
        return 24;
    }
}

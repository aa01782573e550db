package io.muster.failover.simulation.model;

import org.junit.jupiter.api.Tag;

@Tag("simulation")
class SnapshotDuringCommandsIT extends SnapshotDuringCommandsTest
{
    @Override
    int runs()
    {
        return 3;
    }
}

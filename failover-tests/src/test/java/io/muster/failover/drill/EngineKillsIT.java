package io.muster.failover.drill;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

@Tag("engines")
class EngineKillsIT
{
    @Test
    void shouldCountEachResultOnceWhileServersAndNodesAreKilled(@TempDir final Path folder) throws IOException
    {
        DrillProcess.assertNothingIsLost(folder, "engine-kills");
    }
}

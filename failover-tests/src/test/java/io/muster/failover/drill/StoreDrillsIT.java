package io.muster.failover.drill;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;

/** The drills of world nodes and their databases. */
@Tag("databases")
class StoreDrillsIT
{
    @ParameterizedTest
    @ValueSource(strings = {
        "family-world", "family-databases", "store-failover", "service-kills", "market-kills-sqlite" })
    void shouldKeepEachCoinCallAndMessageOnce(final String fault, @TempDir final Path folder) throws IOException
    {
        DrillProcess.assertNothingIsLost(folder, fault);
    }
}

package io.muster.failover.replay;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Keeps the tests of one recorded cluster in one test process, since recording it takes a minute. */
@Tag("nodes")
class ReplayToolsIT
{
    @Nested
    class CaptureCommands extends CaptureCommandsTest
    {
    }

    @Nested
    class ReplayCommands extends ReplayCommandsTest
    {
    }
}

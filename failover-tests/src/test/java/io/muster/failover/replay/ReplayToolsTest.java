package io.muster.failover.replay;

import org.junit.jupiter.api.Nested;

/** Keeps the tests of one recorded cluster in one test process, since recording it takes a minute. */
class ReplayToolsTest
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

package io.muster.failover.drill;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

@Tag("disks")
@Tag("server")
class ServerYearIT
{
    @Test
    void shouldKeepAServerWithinItsVolume(@TempDir final Path folder) throws IOException
    {
        DrillProcess.assertNothingIsLost(folder, "serve-year");
    }
}

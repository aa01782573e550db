package io.muster.server;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ServerBuffersTest
{
    @ParameterizedTest
    @CsvSource({
        "/dev/shm, false, 512, /dev/shm",
        "/dev/shm, true, 512, /data/tmp/buffers",
        "/tmp, false, 512, /data/tmp/buffers",
        "/dev/shm, true, 511, /dev/shm",
        "/tmp, false, 511, /tmp" })
    void shouldAvoidTheCleanersOfTheSystemUnlessTheDiskIsNearlyFull(
        final Path usual, final boolean losesSharedMemory, final long diskFreeMib, final Path expected)
    {
        assertEquals(expected, ServerBuffers.folder(usual, Path.of("/data"), losesSharedMemory, diskFreeMib << 20));
    }
}

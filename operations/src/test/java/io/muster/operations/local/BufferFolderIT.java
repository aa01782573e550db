package io.muster.operations.local;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;

@Tag("disks")
class BufferFolderIT
{
    private static final Path TEMPORARY = Path.of(System.getProperty("java.io.tmpdir"));

    @TempDir
    private Path folder;

    /** Requires root, to mount a file system of the size that a container has by default. */
    @Test
    void shouldNotUseASmallMemoryDisk() throws IOException, InterruptedException
    {
        Assumptions.assumeTrue(
            run("mount", "-t", "tmpfs", "-o", "size=64m", "none", folder.toString()), "mounts require root");
        try
        {
            assertEquals(TEMPORARY, ClusterPlan.bufferFolder(folder));
        }
        finally
        {
            run("umount", folder.toString());
        }
        assertEquals(TEMPORARY, ClusterPlan.bufferFolder(folder.resolve("missing")));
    }

    private static boolean run(final String... command) throws IOException, InterruptedException
    {
        return new ProcessBuilder(command).start().waitFor() == 0;
    }
}

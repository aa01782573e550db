package io.muster.node.machine;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;

class MemoryLimitTest
{
    private static final String V1_UNLIMITED = "9223372036854771712";

    @TempDir
    private Path root;

    @Test
    void shouldReadTheLimitOfVersionTwo() throws IOException
    {
        write("memory.max", "max");
        write("pod/memory.max", "500000");
        write("pod/memory.current", "300000");
        write("pod/memory.stat", "anon 200000\ninactive_file 100000\n");
        write("pod/container/memory.max", "max");

        final MemoryLimit limit = read("0::/pod/container");

        assertEquals(500_000, limit.limitBytes());
        assertEquals(300_000, limit.freeBytes(), "files in the cache can be dropped");
    }

    @Test
    void shouldReadTheLimitOfVersionOne() throws IOException
    {
        write("memory/memory.limit_in_bytes", V1_UNLIMITED);
        write("memory/docker/memory.limit_in_bytes", "700000");
        write("memory/docker/memory.usage_in_bytes", "600000");

        final MemoryLimit limit = read("5:cpu,cpuacct:/\n4:memory:/docker\n0::/");

        assertEquals(700_000, limit.limitBytes());
        assertEquals(100_000, limit.freeBytes());
    }

    /** Without a namespace for control groups the path is that of the host, which the container does not see. */
    @Test
    void shouldReadTheRootIfThePathIsThatOfTheHost() throws IOException
    {
        write("memory/memory.limit_in_bytes", "800000");

        assertEquals(800_000, read("4:memory:/docker/0123abc").limitBytes());
        assertEquals(800_000, read("4:memory:/../../elsewhere").limitBytes());
    }

    @Test
    void shouldFindNoLimitWithoutControlGroups() throws IOException
    {
        write("memory/memory.limit_in_bytes", V1_UNLIMITED);

        assertEquals(MemoryLimit.NONE, read("4:memory:/").limitBytes());
        assertEquals(MemoryLimit.NONE, read("").freeBytes());
        assertEquals(MemoryLimit.NONE, MemoryLimit.read(root.resolve("missing"), root).limitBytes());
    }

    private MemoryLimit read(final String groups) throws IOException
    {
        return MemoryLimit.read(Files.writeString(root.resolve("process"), groups), root);
    }

    private void write(final String name, final String content) throws IOException
    {
        final Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, content + (content.endsWith("\n") ? "" : "\n"));
    }
}

package io.muster.node.disk;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ScratchDirectoryTest
{
    @Test
    void shouldDeleteOnlyWhatEndedProcessesHaveLeft(@TempDir final Path parent) throws IOException
    {
        final Path unrelated = Files.createDirectory(parent.resolve("muster-scratch-notes"));
        try (ScratchDirectory killed = new ScratchDirectory(parent))
        {
            Files.createFile(killed.path.resolve("game.jar"));
        }

        try (ScratchDirectory running = new ScratchDirectory(parent);
            ScratchDirectory next = new ScratchDirectory(parent))
        {
            assertEquals(Set.of(unrelated.toFile(), running.path.toFile(), next.path.toFile()),
                Set.of(parent.toFile().listFiles()));
        }
    }
}

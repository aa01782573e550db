package io.muster.master.recovery;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class InvalidatedSnapshotsTest
{
    @TempDir
    private Path dir;

    @Test
    void shouldAcceptEverySnapshotWithoutANote()
    {
        assertEquals(Long.MAX_VALUE, new InvalidatedSnapshots(dir).lastValidPosition());
        new InvalidatedSnapshots(dir).clear();
    }

    @Test
    void shouldStoreThePositionUntilItIsCleared()
    {
        new InvalidatedSnapshots(dir).invalidateAfter(1_234_567);
        new InvalidatedSnapshots(dir).invalidateAfter(96);
        assertEquals(96, new InvalidatedSnapshots(dir).lastValidPosition());

        new InvalidatedSnapshots(dir).clear();
        assertEquals(Long.MAX_VALUE, new InvalidatedSnapshots(dir).lastValidPosition());
    }

    @Test
    void shouldAcceptNoSnapshotWhenTheNoteIsUnreadable() throws IOException
    {
        new InvalidatedSnapshots(dir).invalidateAfter(96);
        try (Stream<Path> files = Files.list(dir))
        {
            Files.writeString(files.findFirst().orElseThrow(), "9x");
        }
        assertEquals(0, new InvalidatedSnapshots(dir).lastValidPosition());
    }
}

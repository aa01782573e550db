package io.muster.master.recovery;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class InvalidatedSnapshotsTest
{
    @TempDir
    private Path dir;

    @Test
    void shouldAcceptEverySnapshotWithoutANote()
    {
        assertEquals(Long.MAX_VALUE, new InvalidatedSnapshots(dir).lastValidPosition());
        new InvalidatedSnapshots(dir).clear(true);
    }

    @Test
    void shouldStoreThePositionUntilItIsCleared()
    {
        new InvalidatedSnapshots(dir).invalidateAfter(1_234_567);
        new InvalidatedSnapshots(dir).invalidateAfter(96);
        assertEquals(96, new InvalidatedSnapshots(dir).lastValidPosition());

        new InvalidatedSnapshots(dir).clear(true);
        assertEquals(Long.MAX_VALUE, new InvalidatedSnapshots(dir).lastValidPosition());
    }

    @Test
    void shouldSuspectTheLogWhenItsReplayIsContradictedAgain()
    {
        final InvalidatedSnapshots note = new InvalidatedSnapshots(dir);
        note.invalidateAfter(96);
        assertFalse(note.isRepeated());
        note.clear(true);
        assertFalse(note.isRepeated());

        note.invalidateAfter(96);
        assertTrue(note.isRepeated());

        note.clear(false);
        note.invalidateAfter(96);
        assertFalse(note.isRepeated());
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

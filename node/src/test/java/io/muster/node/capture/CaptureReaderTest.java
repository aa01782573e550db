package io.muster.node.capture;

import io.muster.codecs.NodeKind;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Files that are corrupt, truncated, missing, mixed up, or still being written. */
class CaptureReaderTest extends CaptureFixture
{
    @Test
    void shouldReportCorruptDataAndSalvageTheRest() throws IOException
    {
        open();
        for (int i = 0; i < 50; i++)
        {
            captureMessage(i, 100);
            writer.doWork();
        }
        finish();
        final Path file = CaptureFileReader.list(dir).get(0);
        final byte[] bytes = Files.readAllBytes(file);

        int named = 0;
        for (int flip = 0; flip < 15; flip++)
        {
            final int place = 70_000 + flip * 523;
            flip(file, place, bytes);
            try (CaptureReader reader = new CaptureReader(dir, false);
                CaptureReader salvaged = new CaptureReader(dir, true))
            {
                final int good = count(reader);
                final int regained = count(salvaged);
                if (reader.corruption() != null)
                {
                    named++;
                    assertTrue(reader.corruption().startsWith(file + ": "), reader.corruption());
                    assertTrue(regained >= good && regained >= 48, good + " and " + regained);
                }
                else
                {
                    assertEquals(50, good, "a changed bit at " + place + " was not detected");
                }
            }
            Files.write(file, bytes);
        }
        assertTrue(named > 5, named + " changed bits were relevant");
    }

    @Test
    void shouldReportMissingData() throws IOException
    {
        set.put("capture.roll", "1m");
        set.put("capture.max", "64m");
        open();
        fill(5_000);
        finish();
        final List<Path> files = CaptureFileReader.list(dir);
        Files.delete(files.get(2));

        try (CaptureReader reader = new CaptureReader(dir, false))
        {
            count(reader);
            assertTrue(reader.corruption().contains("missing ones; a file may be missing"), reader.corruption());
        }
        try (RandomAccessFile file = new RandomAccessFile(files.get(1).toFile(), "rw"))
        {
            file.setLength(500_000);
        }
        try (CaptureReader reader = new CaptureReader(dir, false))
        {
            count(reader);
            assertTrue(reader.corruption().contains(files.get(1) + ": at byte "), reader.corruption());
            assertTrue(reader.corruption().contains("exceeds the end of the file"), reader.corruption());
        }
    }

    @Test
    void shouldRejectFilesOfAnotherNode() throws IOException
    {
        open();
        fill(1);
        finish();
        nowMs += 60_000;
        writer = new CaptureWriter(capture, settings(), NodeKind.SESSION, 4, () -> nowMs, System.err);
        writer.onStart();
        fill(1);
        finish();

        try (CaptureReader reader = new CaptureReader(dir, false))
        {
            assertEquals(1, count(reader));
            assertTrue(reader.corruption().endsWith("to session node 4, but the files before it belong to game node 9"),
                reader.corruption());
        }
    }

    @Test
    void shouldReadFilesThatAreStillBeingWritten()
    {
        open();
        fill(10);
        assertEquals(10, readAll().size());
        fill(10);
        assertEquals(20, readAll().size());
    }

    private static void flip(final Path file, final int place, final byte[] bytes) throws IOException
    {
        final byte[] altered = bytes.clone();
        altered[place % altered.length] ^= 0x10;
        Files.write(file, altered);
    }
}

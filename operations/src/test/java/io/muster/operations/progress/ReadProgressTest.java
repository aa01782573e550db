package io.muster.operations.progress;

import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.Test;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ReadProgressTest
{
    private static final int MIB = 1 << 20;

    private final CachedNanoClock clock = new CachedNanoClock();
    private final StringWriter out = new StringWriter();
    private final ReadProgress progress =
        new ReadProgress(new ProgressLine(new PrintWriter(out), "", false, clock), "reading", 100 * MIB);

    @Test
    void shouldShowProgressWithinOneLargeFile() throws IOException
    {
        final byte[] block = new byte[MIB];
        final InputStream source = new ByteArrayInputStream(block);
        final InputStream file = progress.count(source);
        progress.skip(20 * MIB);

        for (int second = 0; second < 72; second++)
        {
            file.readNBytes(block, 0, MIB);
            source.reset();
            clock.advance(TimeUnit.SECONDS.toNanos(1));
        }

        assertEquals(List.of("  64 s  reading, 85 of 100 MiB", "  69 s  reading, 90 of 100 MiB"),
            out.toString().lines().toList());
    }

    @Test
    void shouldShowProgressOnlyForManySmallFiles() throws IOException
    {
        for (int file = 0; file <= 1_000; file++)
        {
            assertEquals("", out.toString());
            progress.count(new ByteArrayInputStream(new byte[2_048])).readAllBytes();
        }

        assertEquals("0 s  reading, 1 of 100 MiB", out.toString().strip());
    }
}

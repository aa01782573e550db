package io.muster.game.spool;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SpoolTest
{
    private static final int SEGMENT_BYTES = 1024;

    @TempDir
    private Path directory;
    private final List<SpoolEntry> recovered = new ArrayList<>();
    private FaultyDisk disk;
    private Spool spool;

    @BeforeEach
    void open() throws IOException
    {
        recovered.clear();
        disk = new FaultyDisk(directory);
        spool = new Spool(disk, SEGMENT_BYTES, recovered);
    }

    @AfterEach
    void close()
    {
        disk.close();
    }

    @Test
    void shouldRecoverTheEntriesThatWereNotRemovedInTheirOrder() throws IOException
    {
        append("first");
        final SpoolEntry second = append("second");
        spool.append(7, 8, 9, true, new byte[0]);
        spool.remove(second);
        spool.sync();

        assertEquals(List.of("first", ""), restart());
        final SpoolEntry last = recovered.get(1);
        assertEquals(List.of(7L, 8L, 9L, true),
            List.of(last.owner(), last.storeId(), last.timeMs(), last.isDeferred()));
    }

    @Test
    void shouldCutATornTailAtEveryLengthAndContinue() throws IOException
    {
        append("synced");
        spool.sync();
        final long synced = Files.size(segments().get(0));
        append("torn");
        spool.write();
        final byte[] whole = Files.readAllBytes(segments().get(0));

        for (int length = (int)synced; length < whole.length; length++)
        {
            Files.write(segments().get(0), Arrays.copyOf(whole, length));
            assertEquals(List.of("synced"), restart());
        }
        append("later");
        spool.sync();
        assertEquals(List.of("synced", "later"), restart());
    }

    @Test
    void shouldCutRecordsBehindAHoleThatWasNeverSynced() throws IOException
    {
        append("synced");
        spool.sync();
        final SpoolEntry lost = append("lost with its page");
        append("reached the disk");
        spool.write();
        flip(segments().get(0), SpoolFormat.HEADER_BYTES + (int)lost.id + 20);

        assertEquals(List.of("synced"), restart());
    }

    @Test
    void shouldRefuseEveryDamagedByteThatWasSyncedAndChangeNothing() throws IOException
    {
        final SpoolEntry entry = append("synced");
        spool.sync();
        final Path file = segments().get(0);
        final long length = Files.size(file);

        for (int i = 0; i < entry.length(); i++)
        {
            flip(file, SpoolFormat.HEADER_BYTES + i);
            assertEquals(ErrorCode.SPOOL_DAMAGED, assertThrows(CodedException.class, this::restart).error());
            assertEquals(length, Files.size(file));
            flip(file, SpoolFormat.HEADER_BYTES + i);
        }
        assertEquals(List.of("synced"), restart());
    }

    @Test
    void shouldRefuseAMissingSegment() throws IOException
    {
        for (int i = 0; i < 3; i++)
        {
            append("x".repeat(SEGMENT_BYTES));
            spool.sync();
        }
        Files.delete(segments().get(1));

        assertEquals(ErrorCode.SPOOL_DAMAGED, assertThrows(CodedException.class, this::restart).error());
    }

    @Test
    void shouldRefuseAnotherFormat() throws IOException
    {
        flip(segments().get(0), SpoolFormat.HEADER_BYTES - 2);

        assertEquals(ErrorCode.SPOOL_TOO_NEW, assertThrows(CodedException.class, this::restart).error());
    }

    @Test
    void shouldRefuseASecondUserOfTheDirectory()
    {
        try (SpoolDirectory other = new SpoolDirectory(directory))
        {
            assertEquals(ErrorCode.SPOOL_IN_USE, assertThrows(CodedException.class, other::open).error());
        }
    }

    @Test
    void shouldNotReturnAMessageThatHasChangedOnTheDisk() throws IOException
    {
        final SpoolEntry entry = append("coins");
        spool.sync();
        flip(segments().get(0), SpoolFormat.HEADER_BYTES + entry.length() - 1);

        assertEquals(ErrorCode.SPOOL_DAMAGED, assertThrows(CodedException.class, () -> spool.read(entry)).error());
    }

    @Test
    void shouldReclaimSpaceBehindAnEntryThatStays() throws IOException
    {
        append("parked");
        for (int i = 0; i < 100; i++)
        {
            spool.remove(append("x".repeat(300)));
            do
            {
                spool.sync();
            }
            while (spool.reclaim(false));
            assertTrue(segments().size() <= 4, segments().toString());
        }
        append("later");
        spool.sync();

        assertEquals(List.of("parked", "later"), restart());
    }

    @Test
    void shouldKeepTheOriginalOfACopyUntilTheCopyIsSynced() throws IOException
    {
        append("parked");
        while (!spool.reclaim(false))
        {
            spool.remove(append("x".repeat(SEGMENT_BYTES)));
            spool.sync();
        }

        assertFalse(spool.reclaim(false));
        assertFalse(spool.reclaim(true));
        assertEquals(List.of("parked"), restart());
    }

    @Test
    void shouldFreeAFullDiskAlthoughDeferredEntriesAreLeft() throws IOException
    {
        spool.append(1, 1, 1, true, "seated".getBytes(StandardCharsets.UTF_8));
        final SpoolEntry stored = append("x".repeat(SEGMENT_BYTES));
        spool.sync();
        append("waits");
        spool.sync();
        disk.isFull = true;
        assertFalse(spool.reclaim(true));

        spool.remove(stored);
        assertThrows(IOException.class, spool::sync);
        assertTrue(spool.reclaim(true));
        assertEquals(1, segments().size());

        disk.isFull = false;
        spool.sync();
        assertEquals(List.of("seated", "waits"), restart());
    }

    @Test
    void shouldLoseNothingWhileTheDiskFails() throws IOException
    {
        append("x".repeat(SEGMENT_BYTES));
        spool.sync();
        final SpoolEntry entry = append("full");
        disk.isFull = true;
        assertThrows(IOException.class, spool::sync);
        disk.isFull = false;
        disk.failsToSync = true;
        append("not synced");
        assertThrows(IOException.class, spool::sync);
        assertFalse(spool.isWritten(entry));
        disk.failsToSync = false;
        spool.sync();

        assertTrue(spool.isSynced(entry));
        assertEquals(List.of("x".repeat(SEGMENT_BYTES), "full", "not synced"), restart());
    }

    @Test
    void shouldOpenASpoolWhoseLastSegmentHasNoHeaderYet() throws IOException
    {
        append("x".repeat(SEGMENT_BYTES));
        spool.sync();
        Files.write(segments().get(1), new byte[3]);

        assertEquals(1, restart().size());
        append("later");
        spool.sync();
        assertEquals(2, restart().size());
    }

    private SpoolEntry append(final String text)
    {
        return spool.append(1, 1, 1, false, text.getBytes(StandardCharsets.UTF_8));
    }

    private List<String> restart() throws IOException
    {
        close();
        open();
        return recovered.stream().map((entry) -> new String(spool.read(entry), StandardCharsets.UTF_8)).toList();
    }

    private List<Path> segments() throws IOException
    {
        try (Stream<Path> files = Files.list(directory))
        {
            return files.filter((file) -> file.toString().endsWith(".spool")).sorted().toList();
        }
    }

    private static void flip(final Path file, final int offset) throws IOException
    {
        final byte[] bytes = Files.readAllBytes(file);
        bytes[offset] ^= 0x10;
        Files.write(file, bytes);
    }
}

package io.muster.node.capture;

import com.sun.management.ThreadMXBean;
import io.muster.codecs.CaptureWay;
import io.muster.codecs.NodeKind;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import net.openhft.chronicle.queue.ExcerptTailer;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueueBuilder;
import net.openhft.chronicle.queue.rollcycles.LegacyRollCycles;
import net.openhft.chronicle.wire.DocumentContext;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class CaptureTest extends CaptureFixture
{
    @Test
    void shouldCaptureNothingWithoutADirectory()
    {
        set.put("capture.dir", "");
        final Capture off = Capture.of(settings(), counters);

        final CaptureRing nothing = off.createRing();
        assertFalse(nothing.isEnabled());
        nothing.captureMessage(CaptureWay.TO_MASTER, message, 0, 10);
        off.setEnabled(true);
        assertFalse(nothing.isEnabled());
    }

    @Test
    void shouldAllowNoOtherUserToReadTheDirectory() throws IOException
    {
        Files.setPosixFilePermissions(dir, PosixFilePermissions.fromString("rwxr-xr-x"));
        open();
        assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(dir)));
    }

    @Test
    void shouldReadWrittenMessages()
    {
        final long beganMs = System.currentTimeMillis();
        open();
        ring.logPosition(77);
        captureMessage(1, 10);
        captureMessage(2, 0);
        ring.captureEvent(CaptureWay.PLAYER_WENT, 5, 6);
        writer.doWork();
        captureMessage(3, MESSAGE_BYTES);
        finish();

        try (CaptureReader reader = new CaptureReader(dir, false))
        {
            assertTrue(reader.next());
            assertEquals(CaptureWay.FROM_PLAYER, reader.direction());
            assertEquals(77, reader.captured().position());
            assertEquals(1, reader.captured().peer());
            assertEquals(10, reader.length());
            assertEquals(1, reader.buffer().getInt(reader.offset()));
            assertEquals(NodeKind.GAME, reader.kind());
            assertEquals(9, reader.nodeId());
            final long timeMs = reader.captured().timeNs() / 1_000_000;
            assertTrue(timeMs > beganMs - 60_000 && timeMs < System.currentTimeMillis() + 60_000, "an epoch time");
            assertTrue(reader.next() && reader.length() == 0);
            assertTrue(reader.next() && reader.direction() == CaptureWay.PLAYER_WENT);
            assertEquals(6, reader.captured().userId());
            assertTrue(reader.next() && reader.length() == MESSAGE_BYTES);
            assertFalse(reader.next());
            assertNull(reader.corruption());
        }
    }

    /** Chronicle's own reader maps files and trusts them. Both readers must find the same data in valid files. */
    @Test
    void shouldReadTheSameBatchesAsChroniclesReader() throws IOException
    {
        open();
        for (int i = 0; i < 3_000; i++)
        {
            captureMessage(i, 1 + i % MESSAGE_BYTES);
            if (i % 7 == 0)
            {
                writer.doWork();
                nowMs += 300;
            }
        }
        finish();

        assertTrue(batchesOfBothReaders() > 400);
    }

    /** Large and small batches share pages, and so do the indexes that Chronicle writes between them. */
    @Test
    void shouldWriteBatchesOfAllSizesIntoOneFile() throws IOException
    {
        open();
        int messages = 0;
        for (int i = 0; i < 70_000; i++)
        {
            for (int k = i % 5_000 == 77 ? 1_500 : 1; k > 0; k--)
            {
                captureMessage(++messages, 1 + messages % MESSAGE_BYTES);
            }
            writer.doWork();
        }
        finish();

        assertEquals(1, CaptureFileReader.list(dir).size());
        assertTrue(batchesOfBothReaders() > 69_000);
        assertEquals(messages, readAll().size());
    }

    private int batchesOfBothReaders() throws IOException
    {
        final List<Integer> chroniclesBatches = new ArrayList<>();
        try (SingleChronicleQueue queue = SingleChronicleQueueBuilder.binary(dir)
            .rollCycle(LegacyRollCycles.MINUTELY).readOnly(true).build();
            ExcerptTailer tailer = queue.createTailer())
        {
            for (boolean isOn = true; isOn;)
            {
                try (DocumentContext document = tailer.readingDocument())
                {
                    isOn = document.isPresent();
                    if (isOn)
                    {
                        chroniclesBatches.add((int)document.wire().bytes().readRemaining());
                    }
                }
            }
        }
        final List<Integer> ownBatches = new ArrayList<>();
        for (final Path file : CaptureFileReader.list(dir))
        {
            try (CaptureFileReader read = new CaptureFileReader(file))
            {
                while (read.next())
                {
                    ownBatches.add(read.batchEnd() - read.messagesOffset() + 8 + read.batch().sbeBlockLength());
                }
            }
        }
        assertEquals(chroniclesBatches, ownBatches);
        return ownBatches.size();
    }

    @Test
    void shouldRollFilesBySizeAndAgeAndDeleteTheOldest()
    {
        set.put("capture.roll", "1m");
        set.put("capture.max", "16m");
        open();
        fill(2_500);
        assertEquals(3, CaptureFileReader.list(dir).size());
        nowMs += 600_000;
        fill(1);
        assertEquals(4, CaptureFileReader.list(dir).size());
        fill(30_000);
        finish();

        final long bytes = CaptureFileReader.list(dir).stream().mapToLong((file) -> file.toFile().length()).sum();
        assertTrue(bytes <= 16 << 20, bytes + " bytes");
        assertTrue(counters.value("capture_files_dropped_total") > 15);
        assertEquals(0, counters.value("capture_dropped_total"));
        try (CaptureReader reader = new CaptureReader(dir, false))
        {
            assertTrue(reader.next() && reader.captured().peer() > 10_000, "the oldest files are deleted");
            int count = 1;
            while (reader.next())
            {
                count++;
            }
            assertNull(reader.corruption());
            assertTrue(count > 3_000, count + " are left");
        }
    }

    @Test
    void shouldDropAndCountMessagesWhenTheRingIsFull()
    {
        set.put("capture.ring", "64k");
        open();
        for (int i = 0; i < 100; i++)
        {
            captureMessage(i, MESSAGE_BYTES);
        }
        final long dropped = counters.value("capture_dropped_total");
        assertTrue(dropped > 30 && dropped < 60, dropped + " dropped");
        writer.doWork();
        captureMessage(100, 10);
        message.setMemory(0, 10, (byte)0);
        ring.captureMessage(CaptureWay.JOURNAL, new UnsafeBuffer(new byte[20_000]), 0, 20_000);
        finish();

        assertEquals(dropped + 1, counters.value("capture_dropped_total"), "one message was too long for the ring");
        assertEquals(100 - dropped + 1, readAll().size());
    }

    @Test
    void shouldReportLackOfDiskSpaceOnceAndContinue()
    {
        set.put("capture.diskMin", "1000g");
        open();
        captureMessage(1, 10);
        writer.doWork();
        captureMessage(2, 10);
        writer.doWork();

        assertEquals(1, counters.value("capture_suspended"));
        assertEquals(2, counters.value("capture_dropped_total"));
        assertTrue(err.toString().contains("M0111 capture suspended: less than capture.diskMin"), err::toString);
        assertEquals(1, err.toString().lines().count());
    }

    /** The directory is deleted while the process runs. Capturing continues once it can be created again. */
    @Test
    void shouldRecoverAfterItsFilesWereDeleted() throws IOException
    {
        final Path inner = dir.resolve("inner");
        set.put("capture.dir", inner.toString());
        open();
        fill(1);
        IoUtil.delete(inner.toFile(), false);
        Files.writeString(inner, "a file where the directory was");
        nowMs += 600_000;
        fill(1);
        fill(1);
        assertTrue(counters.value("capture_failures_total") > 0);
        assertEquals(1, counters.value("capture_suspended"));
        assertTrue(err.toString().contains("M0114 capture suspended: cannot write in " + inner), err::toString);

        Files.delete(inner);
        nowMs += 10_000;
        fill(1);
        assertTrue(err.toString().contains("capturing again"), err::toString);
        assertEquals(0, counters.value("capture_suspended"));
        finish();
        assertEquals(2, err.toString().lines().count(), err::toString);
        try (CaptureReader reader = new CaptureReader(inner, false))
        {
            assertTrue(reader.next());
            assertEquals(2, reader.dropped());
            assertFalse(reader.next());
            assertNull(reader.corruption(), "dropped messages are counted and do not make the capture corrupt");
        }
    }

    /** During a slow write the ring may fill up, so the writer must not pause afterwards. */
    @Test
    void shouldContinueWithoutAPauseWhenARingIsFilling()
    {
        set.put("capture.ring", "64k");
        open();
        captureMessage(0, MESSAGE_BYTES);
        assertEquals(0, writer.doWork());

        captureMessage(1, MESSAGE_BYTES);
        onClockRead = () ->
        {
            for (int i = 0; i < 10; i++)
            {
                captureMessage(2, MESSAGE_BYTES);
            }
        };
        assertEquals(1, writer.doWork());
        onClockRead = () -> {};
        assertEquals(0, writer.doWork());
        assertEquals(0, counters.value("capture_dropped_total"));
    }

    /** The producer allocates nothing, and the writer only the few bytes for each batch that Chronicle needs. */
    @Test
    void shouldAllocateNothingPerMessage()
    {
        open();
        fill(20_000);
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        final long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < 2_000; i++)
        {
            for (int k = 0; k < 50; k++)
            {
                captureMessage(k, 100);
            }
            ring.captureEvent(CaptureWay.PLAYER_CAME, 1, 2);
            ring.captureMessage(CaptureWay.TO_MASTER, message, 0, 100);
            writer.doWork();
        }
        final long bytes = threads.getCurrentThreadAllocatedBytes() - before;

        assertEquals(0, counters.value("capture_dropped_total"));
        assertTrue(bytes < 104_000, bytes + " bytes for 104,000 messages");
    }

    @Test
    void shouldRejectADirectoryThatAnotherProcessUses()
    {
        open();
        final CodedException refusal = assertThrows(CodedException.class,
            () -> new CaptureWriter(capture, settings(), NodeKind.GAME, 2, () -> nowMs, System.err));
        assertTrue(refusal.getMessage().startsWith("M0112 another process captures into " + dir), refusal::getMessage);
    }

    @Test
    void shouldStartANewFileAfterAKill() throws IOException
    {
        open();
        fill(3);
        writer.onClose();
        nowMs += 1_000;
        open();
        fill(3);
        finish();

        assertEquals(2, CaptureFileReader.list(dir).size());
        assertEquals(6, readAll().size());
    }

    /** The copy has the files as a kill leaves them: locked by a process id that exists, as 1 does in a container. */
    @Test
    void shouldRecordAgainAfterAKillDuringAWrite(@TempDir final Path killed) throws IOException
    {
        open();
        fill(3);
        finish();
        nowMs += 120_000;
        try (SingleChronicleQueue queue = SingleChronicleQueueBuilder.binary(dir).blockSize(2 << 20)
                .rollCycle(LegacyRollCycles.MINUTELY).timeProvider(() -> nowMs).build();
            DocumentContext document = queue.createAppender().writingDocument())
        {
            for (final String name : dir.toFile().list())
            {
                Files.copy(dir.resolve(name), killed.resolve(name));
            }
            document.rollbackOnClose();
        }
        dir = killed;
        set.put("capture.dir", killed.toString());

        open();
        fill(3);
        finish();

        assertEquals("", err.toString());
        assertEquals(6, readAll().size());
    }

    @Test
    void shouldBeSuspendedWhileItsFilesCannotBeOpened() throws IOException
    {
        final Path obstacle = Files.createDirectories(dir.resolve("metadata.cq4t/obstacle"));
        open();
        assertEquals(1, counters.value("capture_suspended"));

        Files.delete(obstacle);
        nowMs += 5_000;
        fill(1);

        assertEquals(0, counters.value("capture_suspended"));
        assertEquals(1, counters.value("capture_messages_total"));
    }

    @Test
    void shouldNoticeThatItsDirectoryWasDeletedAndCreateItAgain() throws IOException
    {
        open();
        fill(1);
        IoUtil.delete(dir.toFile(), false);
        nowMs += 1_000;
        fill(1);
        assertEquals(1, counters.value("capture_suspended"));

        nowMs += 5_000;
        fill(2);
        assertEquals(ErrorCode.DIRECTORY_IN_USE,
            assertThrows(CodedException.class, () -> new CaptureLock(dir)).error());
        finish();

        assertEquals(0, counters.value("capture_suspended"));
        assertEquals(2, readAll().size());
        assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(dir)));
    }

    @Test
    void shouldDeleteTheLastFileOfAnIdleNodeByItsAgeAndCaptureAgain()
    {
        nowMs = System.currentTimeMillis();
        open();
        captureMessage(1, 10);
        writer.doWork();

        nowMs += TimeUnit.DAYS.toMillis(31);
        writer.doWork();
        Await.until(60, () -> "the deletion", () -> CaptureFileReader.list(dir).isEmpty());
        captureMessage(2, 10);
        finish();

        try (CaptureReader reader = new CaptureReader(dir, false))
        {
            assertTrue(reader.next());
            assertEquals(2, reader.captured().peer());
        }
    }

    /** A deletion can take longer than a ring lasts. */
    @Test
    void shouldNotDeleteOldFilesOnTheThreadOfTheWriter() throws IOException
    {
        final Path oldest = Files.write(dir.resolve("20231114-2213" + CaptureFileReader.SUFFIX), new byte[100]);
        final Path newest = Files.write(dir.resolve("20231114-2214" + CaptureFileReader.SUFFIX), new byte[100]);
        final List<Runnable> deletions = new ArrayList<>();

        new CaptureRetention(settings(), new CaptureCounters(counters), deletions::add)
            .makeRoom(settings().bytesMax - 100);

        assertEquals(List.of(oldest, newest), CaptureFileReader.list(dir));
        deletions.forEach(Runnable::run);
        assertEquals(List.of(newest), CaptureFileReader.list(dir));
    }
}

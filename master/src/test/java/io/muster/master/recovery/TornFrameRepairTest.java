package io.muster.master.recovery;

import io.aeron.archive.checksum.Checksum;
import io.aeron.archive.checksum.Checksums;
import io.aeron.archive.client.AeronArchive;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.muster.master.recording.RecordingLayout;
import io.muster.node.error.CodedException;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import static io.aeron.protocol.DataHeaderFlyweight.HEADER_LENGTH;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests with a file that has a short frame and one of three pages, which may be torn. */
class TornFrameRepairTest
{
    private static final int SEGMENT_BYTES = 64 * 1024;
    private static final int SHORT_BYTES = 64;
    private static final int LONG_BYTES = 3 * 4096;

    private final Checksum checksum = Checksums.crc32c();
    private final List<String> cuts = new ArrayList<>();
    private final UnsafeBuffer bytes = new UnsafeBuffer(BufferUtil.allocateDirectAligned(SEGMENT_BYTES, HEADER_LENGTH));

    @TempDir
    Path dir;

    @Test
    void shouldRemoveAPartlyWrittenFrame() throws IOException
    {
        for (int pages = 1; pages <= 3; pages++)
        {
            writeFrames((byte)7);
            bytes.setMemory(pages * 4096, SEGMENT_BYTES - pages * 4096, (byte)0);

            final byte[] left = cut(0, checksum);
            assertTrue(cuts.get(pages - 1).startsWith("M0134"), cuts.toString());
            assertEquals(SHORT_BYTES, new UnsafeBuffer(left).getInt(0));
            assertArrayEquals(new byte[LONG_BYTES], Arrays.copyOfRange(left, SHORT_BYTES, SHORT_BYTES + LONG_BYTES));
        }
    }

    @Test
    void shouldRepairTheLastFileWithoutChecksums() throws IOException
    {
        Files.write(dir.resolve("3-0.rec"), new byte[SEGMENT_BYTES]);
        writeFrames((byte)7);
        bytes.setMemory(4096, SEGMENT_BYTES - 4096, (byte)0);

        assertEquals(0, new UnsafeBuffer(cut(SEGMENT_BYTES, null)).getInt(SHORT_BYTES));
        assertEquals(1, cuts.size());
    }

    @Test
    void shouldNotRemoveAWholeFrameOfZeros() throws IOException
    {
        writeFrames((byte)0);

        assertEquals(LONG_BYTES, new UnsafeBuffer(cut(0, checksum)).getInt(SHORT_BYTES));
        assertEquals(List.of(), cuts);
    }

    @Test
    void shouldNotRemoveAChangedFrame() throws IOException
    {
        writeFrames((byte)7);
        bytes.putByte(5000, (byte)8);

        assertEquals(LONG_BYTES, new UnsafeBuffer(cut(0, checksum)).getInt(SHORT_BYTES));
        assertEquals(List.of(), cuts);
    }

    @Test
    void shouldRemoveATornFrameAndAllFramesBehindIt() throws IOException
    {
        writeFrames((byte)7);
        writeFrame(SHORT_BYTES + LONG_BYTES, SHORT_BYTES, (byte)7);
        bytes.setMemory(4096, 4096, (byte)0);

        final byte[] left = cut(0, checksum);
        assertEquals(SHORT_BYTES, new UnsafeBuffer(left).getInt(0));
        assertArrayEquals(
            new byte[SEGMENT_BYTES - SHORT_BYTES], Arrays.copyOfRange(left, SHORT_BYTES, SEGMENT_BYTES));
        assertEquals(1, cuts.size());
    }

    @Test
    void shouldEndTheRecordingWhereAChangedLengthLeadsIntoAMessage() throws IOException
    {
        writeFrames((byte)7);
        bytes.putInt(SHORT_BYTES, LONG_BYTES - 64);

        final UnsafeBuffer left = new UnsafeBuffer(cut(0, checksum));

        assertEquals(LONG_BYTES - 64, left.getInt(SHORT_BYTES), "its checksum must show the fault");
        assertEquals(0, left.getInt(SHORT_BYTES + LONG_BYTES - 64));
    }

    @Test
    void shouldRefuseAFrameWithAnImpossibleLength()
    {
        writeFrames((byte)7);
        bytes.putInt(SHORT_BYTES, LONG_BYTES | 1 << 30);
        bytes.putInt(SHORT_BYTES + DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET, SHORT_BYTES);

        assertTrue(assertThrows(CodedException.class, () -> cut(0, checksum)).getMessage().contains("frame at 64 "));
    }

    @Test
    void shouldNotRemoveThePaddingOfATerm() throws IOException
    {
        writeFrames((byte)7);
        bytes.setMemory(SHORT_BYTES + HEADER_LENGTH, LONG_BYTES - HEADER_LENGTH, (byte)0);
        bytes.putShort(SHORT_BYTES + HeaderFlyweight.TYPE_FIELD_OFFSET, (short)HeaderFlyweight.HDR_TYPE_PAD);
        writeFrame(SHORT_BYTES + LONG_BYTES, SHORT_BYTES, (byte)7);

        assertEquals(SHORT_BYTES, new UnsafeBuffer(cut(0, checksum)).getInt(SHORT_BYTES + LONG_BYTES));
        assertEquals(List.of(), cuts);
    }

    private void writeFrames(final byte value)
    {
        bytes.setMemory(0, SEGMENT_BYTES, (byte)0);
        writeFrame(0, SHORT_BYTES, value);
        writeFrame(SHORT_BYTES, LONG_BYTES, value);
    }

    private void writeFrame(final int offset, final int length, final byte value)
    {
        bytes.putInt(offset, length);
        bytes.putShort(offset + HeaderFlyweight.TYPE_FIELD_OFFSET, (short)HeaderFlyweight.HDR_TYPE_DATA);
        bytes.setMemory(offset + HEADER_LENGTH, length - HEADER_LENGTH, value);
        bytes.putInt(
            offset + DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET,
            checksum.compute(bytes.addressOffset(), offset + HEADER_LENGTH, length - HEADER_LENGTH));
    }

    /** Repairs a file that begins at a position, and returns its content. */
    private byte[] cut(final long position, final Checksum checksumUsed) throws IOException
    {
        final byte[] content = new byte[SEGMENT_BYTES];
        bytes.getBytes(0, content);
        final Path file = dir.resolve("3-" + position + ".rec");
        Files.write(file, content);
        new TornFrameRepair(dir.toFile(), checksumUsed, cuts::add).repair(new RecordingLayout(
            3, 0, AeronArchive.NULL_POSITION, 0, SEGMENT_BYTES, SEGMENT_BYTES, 1, 1));
        return Files.readAllBytes(file);
    }
}

package io.muster.node.capture;

import io.muster.codecs.CapturedEncoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SharedFramesTest extends CaptureFixture
{
    private static final int HEAD_BYTES = 40;

    @Test
    void shouldReadEachFrameAsIfItWereCapturedAlone()
    {
        open();
        final SharedFrames shared = new SharedFrames(ring);
        final Random random = new Random(1);
        final List<String> sent = new ArrayList<>();
        for (int i = 1; i <= 5_000; i++)
        {
            final byte[] frame = new byte[HEAD_BYTES + 100 * random.nextInt(4)];
            Arrays.fill(frame, (byte)random.nextInt(5));
            frame[0] = (byte)i;
            assertTrue(shared.add(i, -i, new UnsafeBuffer(frame), 0, frame.length, HEAD_BYTES));
            sent.add("TO_PLAYER " + i + " " + -i + " " + Arrays.toString(frame));
            writer.doWork();
        }
        shared.flush();
        finish();

        final List<String> read = new ArrayList<>();
        try (CaptureReader reader = new CaptureReader(dir, false))
        {
            while (reader.next())
            {
                final byte[] frame = new byte[reader.length()];
                reader.buffer().getBytes(reader.offset(), frame);
                read.add(reader.direction() + " " + reader.captured().peer() + " " + reader.captured().userId() + " " +
                    Arrays.toString(frame));
            }
            assertNull(reader.corruption());
        }
        assertEquals(sent, read);
        assertEquals(sent.size(), counters.value("capture_messages_total"));
    }

    @Test
    void shouldStoreABroadcastOnce()
    {
        open();
        final SharedFrames shared = new SharedFrames(ring);
        for (int seat = 1; seat <= 16; seat++)
        {
            shared.add(seat, seat, message, 0, MESSAGE_BYTES, HEAD_BYTES);
        }
        shared.flush();

        assertEquals(CapturedEncoder.BLOCK_LENGTH + 16 * (SharedFrames.ENTRY_BYTES + HEAD_BYTES) +
            MESSAGE_BYTES - HEAD_BYTES, ring.scan());
    }

    @Test
    void shouldCountEachFrameOfADroppedRecord()
    {
        open();
        final SharedFrames shared = new SharedFrames(ring);
        for (int i = 0; i < 500_000; i++)
        {
            shared.add(1, 1, message, 0, MESSAGE_BYTES, HEAD_BYTES);
        }
        shared.flush();
        finish();

        assertTrue(counters.value("capture_dropped_total") > 0);
        assertEquals(500_000, readAll().size() + counters.value("capture_dropped_total"));
    }

    @Test
    void shouldReportAFrameThatExceedsItsRecord()
    {
        open();
        message.putShort(SharedFrames.PAYLOAD_LENGTH_OFFSET, (short)-1);
        ring.captureFrames(message, 100, 1);
        captureMessage(1, 10);
        finish();

        try (CaptureReader reader = new CaptureReader(dir, false))
        {
            assertEquals(0, count(reader));
            assertTrue(reader.corruption().endsWith("exceeds the end of its record"), reader.corruption());
        }
    }
}

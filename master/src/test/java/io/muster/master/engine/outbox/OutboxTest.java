package io.muster.master.engine.outbox;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class OutboxTest
{
    private static final int BYTES_MAX = 4096;

    private final Outbox outbox = new Outbox(BYTES_MAX);
    private final OutboxReader reader = new OutboxReader(outbox);
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[2 * Outbox.MESSAGE_BYTES_MAX]);

    @Test
    void shouldReturnEventsInOrder()
    {
        append(1, 40);
        append(2, 0);

        assertTrue(reader.hasEvent());
        expect(1, 40);
        reader.advance();
        assertTrue(reader.hasEvent());
        expect(2, 0);
        reader.advance();
        assertFalse(reader.hasEvent());
        append(3, 7);
        assertTrue(reader.hasEvent());
        expect(3, 7);
    }

    @Test
    void shouldKeepEventsInOrderWhenTheRingWraps()
    {
        final Random random = new Random(8);
        final Deque<Integer> lengths = new ArrayDeque<>();
        for (int step = 0; step < 100_000; step++)
        {
            final int length = random.nextInt(random.nextInt(20) == 0 ? Outbox.MESSAGE_BYTES_MAX + 1 : 100);
            final int bytes = lengths.stream().mapToInt(Outbox::recordBytes).sum();
            final boolean fits = bytes + Outbox.recordBytes(length) <= BYTES_MAX;
            assertEquals(fits, append(outbox.lastSeq() + 1, length));
            if (fits)
            {
                lengths.add(length);
            }
            else
            {
                final int count = 1 + random.nextInt(lengths.size());
                outbox.trim(outbox.firstSeq() + count - 1);
                for (int i = 0; i < count; i++)
                {
                    lengths.remove();
                }
            }
            if (step % 50 == 0)
            {
                expectAll(lengths);
            }
            while (random.nextBoolean() && reader.hasEvent())
            {
                expect(reader.eventSeq(), reader.length());
                reader.advance();
            }
        }
    }

    /** A limit that is no multiple of the alignment once ended every replica: the end of the ring was out of bounds. */
    @ParameterizedTest
    @ValueSource(ints = {64 * 1024, 65_537, 65_541, 100_003, 300_007})
    void shouldFillUpToAnyLimitAndWrap(final int bytesMax)
    {
        final Outbox filled = new Outbox(bytesMax);
        final OutboxReader filledReader = new OutboxReader(filled);
        for (int round = 0; round < 50; round++)
        {
            int bytes = filled.bytes();
            while (filled.append(round, 0, message, 0, round * 20 + 1))
            {
                bytes += Outbox.recordBytes(round * 20 + 1);
                assertEquals(bytes, filled.bytes());
            }
            assertTrue(bytes <= bytesMax && bytes + Outbox.recordBytes(round * 20 + 1) > bytesMax);
            filledReader.seek(filled.firstSeq());
            for (long seq = filled.firstSeq(); seq <= filled.lastSeq(); seq++)
            {
                assertTrue(filledReader.hasEvent());
                assertEquals(seq, filledReader.eventSeq());
                filledReader.advance();
            }
            filled.trim(filled.lastSeq() - 1 - round);
        }
    }

    @Test
    void shouldSkipEventsThatWereTrimmed()
    {
        append(1, 10);
        append(2, 20);
        append(3, 30);
        assertTrue(reader.hasEvent());

        outbox.trim(2);
        assertTrue(reader.hasEvent());
        expect(3, 30);
        outbox.trim(3);
        assertFalse(reader.hasEvent());
        append(4, 40);
        assertTrue(reader.hasEvent());
        expect(4, 40);
    }

    @Test
    void shouldSeekToStoredEvents()
    {
        append(1, 10);
        append(2, 20);
        append(3, 30);
        outbox.trim(1);
        reader.seek(9);
        assertFalse(reader.hasEvent());

        reader.seek(3);
        assertTrue(reader.hasEvent());
        expect(3, 30);
        reader.seek(1);
        assertTrue(reader.hasEvent());
        expect(2, 20);
    }

    @Test
    void shouldResetItsReaders()
    {
        append(1, 10);
        append(2, 20);
        reader.seek(2);

        outbox.startAfter(0);
        assertFalse(reader.hasEvent());
        append(1, 30);
        assertTrue(reader.hasEvent());
        expect(1, 30);
    }

    @Test
    void shouldIgnoreAcknowledgementsOfFutureEvents()
    {
        append(1, 10);
        outbox.trim(2);
        assertFalse(outbox.isEmpty());

        outbox.trim(1);
        outbox.trim(0);
        assertTrue(outbox.isEmpty());
        assertEquals(0, outbox.bytes());
    }

    @Test
    void shouldRejectAMessageThatIsTooLong()
    {
        assertThrows(IllegalArgumentException.class, () -> append(1, Outbox.MESSAGE_BYTES_MAX + 1));
    }

    private void expectAll(final Deque<Integer> lengths)
    {
        final OutboxReader another = new OutboxReader(outbox);
        for (final int length : lengths)
        {
            assertTrue(another.hasEvent());
            assertEquals(length, another.length());
            assertEquals(another.eventSeq(), another.position());
            another.advance();
        }
        assertFalse(another.hasEvent());
    }

    /** Appends an event whose bytes and position are equal to its number. */
    private boolean append(final long eventSeq, final int length)
    {
        message.setMemory(0, length, (byte)eventSeq);
        return outbox.append(eventSeq, eventSeq / 2, message, 0, length);
    }

    private void expect(final long eventSeq, final int length)
    {
        assertEquals(eventSeq, reader.eventSeq());
        assertEquals(eventSeq, reader.position());
        assertEquals(eventSeq / 2, reader.appliedCommandSeq());
        assertEquals(length, reader.length());
        for (int i = 0; i < length; i++)
        {
            assertEquals((byte)eventSeq, reader.buffer().getByte(reader.offset() + i));
        }
    }
}

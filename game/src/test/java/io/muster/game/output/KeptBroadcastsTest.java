package io.muster.game.output;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

class KeptBroadcastsTest
{
    private static final int BYTES_MAX = 16 * 1024;

    private final BufferPool pool = TestBuffers.pool(Long.MAX_VALUE);
    private final KeptBroadcasts kept = new KeptBroadcasts(pool, BYTES_MAX);
    private final List<UnackedOutputs> seats =
        Stream.generate(() -> new UnackedOutputs(pool, kept, BYTES_MAX)).limit(3).toList();

    @Test
    void shouldKeepOnePayloadUntilTheLastSeatHasAcknowledgedIt()
    {
        broadcast(new byte[1_000], seats);
        assertSame(seats.get(0).unsentBuffer(), seats.get(2).unsentBuffer());
        assertEquals(1_016, seats.get(0).bytes());

        seats.get(0).ack(1);
        seats.get(1).reset();
        assertEquals(2, pool.acquiredCount());
        seats.get(2).ack(1);
        assertEquals(0, pool.acquiredCount());
    }

    /** The first seat no longer receives, and holds the oldest payload. Later broadcasts are then copied. */
    @Test
    void shouldGiveEachSeatItsOutputsWhileOneIsStuck()
    {
        final Random random = new Random(1);
        final List<byte[]> all = new ArrayList<>(List.of(new byte[]{ 7 }));
        broadcast(all.get(0), seats);
        for (int step = 0; step < 20_000; step++)
        {
            final byte[] payload = new byte[random.nextInt(200)];
            random.nextBytes(payload);
            all.add(payload);
            broadcast(payload, seats.subList(1, 3));
            final UnackedOutputs seat = seats.get(1 + step % 2);
            for (seat.rewind(); seat.hasUnsent(); seat.sent())
            {
                assertArrayEquals(all.get((int)seat.unsentSeq() - 1), unsentOf(seat));
            }
            seat.ack(seat.lastSeq() - random.nextInt(30));
            if (step == 10_000)
            {
                assertArrayEquals(all.get(0), unsentOf(seats.get(0)));
                assertTrue(kept.buffer().capacity() <= 2 * BYTES_MAX);
                seats.get(0).reset();
            }
        }

        seats.forEach(UnackedOutputs::reset);
        assertEquals(0, pool.acquiredCount());
    }

    private void broadcast(final byte[] bytes, final List<UnackedOutputs> receivers)
    {
        final UnsafeBuffer payload = new UnsafeBuffer(bytes);
        final int position = kept.add(payload, 0, bytes.length);
        receivers.forEach((seat) -> assertTrue(seat.append(1, payload, 0, bytes.length, position)));
        kept.release(position);
    }

    private static byte[] unsentOf(final UnackedOutputs seat)
    {
        final byte[] bytes = new byte[seat.unsentLength()];
        seat.unsentBuffer().getBytes(seat.unsentOffset(), bytes);
        return bytes;
    }
}

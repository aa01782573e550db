package io.muster.game.output;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class UnackedOutputsTest
{
    private static final int BYTES_MAX = 64 * 1024;

    private final BufferPool pool = TestBuffers.pool(Long.MAX_VALUE);
    private final UnackedOutputs outputs = new UnackedOutputs(pool, new KeptBroadcasts(pool, 0), BYTES_MAX);

    /** An output in the model of the test. */
    private record ExpectedOutput(long seq, long tick, byte[] payload)
    {
    }

    @Test
    void shouldBehaveLikeAQueue()
    {
        final Random random = new Random(Long.getLong("seed", 5));
        final Deque<ExpectedOutput> model = new ArrayDeque<>();
        long lastSeq = 0;
        for (int step = 0; step < 100_000; step++)
        {
            final byte[] payload = new byte[random.nextInt(random.nextInt(50) == 0 ? 4097 : 400)];
            random.nextBytes(payload);
            if (random.nextInt(3) < 2 && outputs.append(step, new UnsafeBuffer(payload), 0, payload.length))
            {
                model.add(new ExpectedOutput(++lastSeq, step, payload));
            }
            if (random.nextInt(4) == 0 && !model.isEmpty())
            {
                final long acked = model.getFirst().seq() + random.nextInt(model.size());
                assertTrue(outputs.ack(acked));
                model.removeIf((output) -> output.seq() <= acked);
            }
            if (random.nextInt(20) == 0)
            {
                expectToSend(model);
            }
            assertEquals(model.isEmpty() ? 0 : 1, pool.acquiredCount());
        }
    }

    @Test
    void shouldRejectAnOutputBeyondTheLimitWithoutAnyChange()
    {
        final UnsafeBuffer payload = new UnsafeBuffer(new byte[4096]);
        int count = 0;
        while (outputs.append(count, payload, 0, 4096))
        {
            count++;
        }

        assertEquals(15, count);
        assertEquals(15, outputs.lastSeq());
        assertTrue(outputs.bytes() <= BYTES_MAX);
        assertTrue(outputs.ack(1));
        assertTrue(outputs.append(99, payload, 0, 4096));
    }

    @Test
    void shouldIgnoreRepeatedAndInvalidAcknowledgements()
    {
        outputs.append(1, new UnsafeBuffer(new byte[1]), 0, 1);

        assertFalse(outputs.ack(0));
        assertFalse(outputs.ack(2));
        assertFalse(outputs.ack(Long.MIN_VALUE));
        assertTrue(outputs.ack(1));
        assertFalse(outputs.ack(1));
    }

    @Test
    void shouldHoldNoBufferWhileItIsEmpty()
    {
        outputs.append(1, new UnsafeBuffer(new byte[3000]), 0, 3000);
        assertEquals(1, pool.acquiredCount());
        outputs.reset();

        assertEquals(0, pool.acquiredCount());
        assertEquals(0, outputs.lastSeq());
        assertFalse(outputs.hasUnsent());
    }

    @Test
    void shouldDiscardTheOldestWithheldOutputsAndKeepTheNumbersWithoutAGap()
    {
        final KeptBroadcasts kept = new KeptBroadcasts(pool, BYTES_MAX);
        final UnackedOutputs limited = new UnackedOutputs(pool, kept, 8 * 24);
        for (int tick = 1; tick <= 8; tick++)
        {
            if (tick == 3)
            {
                limited.withhold();
            }
            final UnsafeBuffer payload = new UnsafeBuffer(new byte[]{ (byte)tick });
            final int position = tick % 2 == 0 ? kept.add(payload, 0, 1) : KeptBroadcasts.NONE;
            limited.append(tick, payload, 0, 1, position);
            kept.release(position);
        }

        limited.discardWithheld();

        final List<String> left = new ArrayList<>();
        limited.visit((seq, key, tick, payload) ->
            left.add(seq + (key == 0 ? " " : " withheld ") + payload.getByte(0)));
        assertEquals(List.of("1 1", "2 2", "3 withheld 5", "4 withheld 6", "5 withheld 7", "6 withheld 8"), left);
        limited.reset();
        assertEquals(0, pool.acquiredCount());
    }

    @Test
    void shouldFreeMemoryWhenALowerLimitDiscardsOutputs()
    {
        outputs.withhold();
        while (outputs.append(1, new UnsafeBuffer(new byte[1008]), 0, 1008))
        {
            assertTrue(outputs.hasUnsent());
        }

        outputs.limit(BYTES_MAX / 8);
        outputs.discardWithheld();

        assertEquals(6, outputs.lastSeq());
        assertEquals(BYTES_MAX / 8, outputs.unsentBuffer().capacity());
    }

    /** Expects all outputs to be sent again, from the first on. */
    private void expectToSend(final Deque<ExpectedOutput> model)
    {
        outputs.rewind();
        assertFalse(outputs.awaitsAck());
        for (final ExpectedOutput output : model)
        {
            assertTrue(outputs.hasUnsent());
            assertEquals(output.seq(), outputs.unsentSeq());
            assertEquals(output.tick(), outputs.unsentTick());
            final byte[] payload = new byte[outputs.unsentLength()];
            outputs.unsentBuffer().getBytes(outputs.unsentOffset(), payload);
            assertTrue(Arrays.equals(output.payload(), payload));
            outputs.sent();
        }
        assertFalse(outputs.hasUnsent());
    }
}

package io.muster.game.output;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.Random;
import java.util.TreeMap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class UnackedStatesTest
{
    private final BufferPool pool = TestBuffers.pool(Long.MAX_VALUE);
    private final UnackedStates states = new UnackedStates(pool);

    /** A value in the model of the test. */
    private record ExpectedState(int key, long tick, byte[] payload)
    {
    }

    /** A player that loses packets and acknowledges as {@code State.previousStateSeq} requires. */
    private static final class LossyPlayer
    {
        private final byte[][] values = new byte[UnackedStates.KEYS_MAX][];
        private long ackedSeq;

        void receive(final UnackedStates from)
        {
            values[from.unsentKey()] = payloadOf(from);
            if (from.previousSeq() <= ackedSeq)
            {
                ackedSeq = Math.max(ackedSeq, from.unsentSeq());
            }
        }
    }

    @Test
    void shouldBufferTheNewestValueOfEachKey()
    {
        final Random random = new Random(Long.getLong("seed", 7));
        final TreeMap<Long, ExpectedState> model = new TreeMap<>();
        long lastSeq = 0;
        for (int step = 0; step < 100_000; step++)
        {
            if (random.nextInt(3) < 2)
            {
                final ExpectedState value = new ExpectedState(random.nextInt(random.nextInt(9) == 0 ? 64 : 5), step,
                    bytes(random));
                set(value);
                model.values().removeIf((other) -> other.key() == value.key());
                model.put(++lastSeq, value);
            }
            if (random.nextInt(4) == 0 && !model.isEmpty())
            {
                final long acked = model.firstKey() + random.nextInt((int)(lastSeq - model.firstKey()) + 1);
                assertTrue(states.ack(acked));
                model.headMap(acked, true).clear();
            }
            if (random.nextInt(20) == 0)
            {
                expectToSend(model);
            }
            assertEquals(model.isEmpty() ? 0 : 1, pool.acquiredCount());
            assertEquals(model.isEmpty(), states.isEmpty());
        }
    }

    @Test
    void shouldDeliverTheNewestValuesToAPlayerThatLosesPackets()
    {
        final Random random = new Random(Long.getLong("seed", 11));
        final LossyPlayer player = new LossyPlayer();
        final byte[][] newest = new byte[UnackedStates.KEYS_MAX][];
        for (int step = 0; step < 20_000; step++)
        {
            final ExpectedState value = new ExpectedState(random.nextInt(UnackedStates.KEYS_MAX), step, bytes(random));
            set(value);
            newest[value.key()] = value.payload();
            send(player, random, 10);
            if (random.nextInt(30) == 0)
            {
                states.ack(player.ackedSeq);
            }
            if (random.nextInt(100) == 0)
            {
                states.rewind();
            }
        }

        states.rewind();
        send(player, random, 0);
        states.ack(player.ackedSeq);
        assertTrue(states.isEmpty());
        assertTrue(Arrays.deepEquals(newest, player.values));
    }

    @Test
    void shouldLimitMemoryByTheNumberOfKeysWhileThePlayerIsDisconnected()
    {
        final byte[] payload = new byte[4096];
        for (int tick = 0; tick < 10_000; tick++)
        {
            set(new ExpectedState(tick % UnackedStates.KEYS_MAX, tick, payload));
            assertTrue(states.bytes() <= UnackedStates.KEYS_MAX * (4096 + 24));
            assertTrue(!states.hasUnsent() || states.unsentBuffer().capacity() <= 1024 * 1024);
        }
        assertEquals(1, pool.acquiredCount());
    }

    @Test
    void shouldRestartItsNumbersForAnotherPlayer()
    {
        set(new ExpectedState(3, 1, new byte[10]));
        states.reset();
        assertTrue(states.isEmpty());
        assertEquals(0, pool.acquiredCount());
        assertFalse(states.ack(1), "a number of the previous player");
        set(new ExpectedState(3, 2, new byte[10]));
        assertEquals(1, states.lastSeq());
    }

    private void set(final ExpectedState value)
    {
        states.set(value.key(), value.tick(), new UnsafeBuffer(value.payload()), 0, value.payload().length);
    }

    private void send(final LossyPlayer player, final Random random, final int lostPercent)
    {
        while (states.hasUnsent())
        {
            if (random.nextInt(100) >= lostPercent)
            {
                player.receive(states);
            }
            states.sent();
        }
    }

    private void expectToSend(final TreeMap<Long, ExpectedState> model)
    {
        states.rewind();
        model.forEach((seq, value) ->
        {
            assertTrue(states.hasUnsent());
            assertEquals(seq, states.unsentSeq());
            assertEquals(value.key(), states.unsentKey());
            assertEquals(value.tick(), states.unsentTick());
            assertTrue(Arrays.equals(value.payload(), payloadOf(states)));
            states.sent();
        });
        assertFalse(states.hasUnsent());
    }

    private static byte[] bytes(final Random random)
    {
        final byte[] bytes = new byte[random.nextInt(random.nextInt(50) == 0 ? 4097 : 400)];
        random.nextBytes(bytes);
        return bytes;
    }

    private static byte[] payloadOf(final UnackedStates states)
    {
        final byte[] bytes = new byte[states.unsentLength()];
        states.unsentBuffer().getBytes(states.unsentOffset(), bytes);
        return bytes;
    }
}

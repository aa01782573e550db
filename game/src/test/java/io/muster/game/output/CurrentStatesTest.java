package io.muster.game.output;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

class CurrentStatesTest
{
    private static final int SHAPE_KEY = 63;
    private static final int DELTA_KEY = 80;

    private final BufferPool pool = TestBuffers.pool(1 << 20);
    private final UnackedStates broadcasts = new UnackedStates(pool);
    private final UnsafeBuffer value = new UnsafeBuffer(new byte[1]);

    @Test
    void shouldSendTheBroadcastOfAHighKeyAgainFromACopiedSeat()
    {
        final CurrentStates seat = new CurrentStates(pool, broadcasts);
        seat.set(SHAPE_KEY, 1, value);
        broadcasts.set(DELTA_KEY, 2, value, 0, 1);
        seat.onBroadcast(DELTA_KEY);
        final CurrentStates copy = new CurrentStates(pool, broadcasts);
        copy.restore(seat.broadcastKeys());
        copy.restore(SHAPE_KEY, 1, value);

        final UnackedStates resent = new UnackedStates(pool);
        copy.copyTo(resent, false);

        assertEquals(SHAPE_KEY, resent.unsentKey());
        resent.sent();
        assertEquals(DELTA_KEY, resent.unsentKey());
    }
}

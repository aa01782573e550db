package io.muster.node.thread;

import io.aeron.protocol.DataHeaderFlyweight;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

class StreamHeartbeatsTest
{
    private final StreamHeartbeats heartbeats = new StreamHeartbeats(0);
    private final ByteBuffer bytes = ByteBuffer.allocate(DataHeaderFlyweight.HEADER_LENGTH);
    private final DataHeaderFlyweight frame = new DataHeaderFlyweight(bytes);

    private long nowNs;

    @BeforeEach
    void fillFrame()
    {
        frame.termId(7).flags(DataHeaderFlyweight.BEGIN_AND_END_FLAGS);
    }

    @Test
    void shouldSendThreeHeartbeatsAfterEachMessageAndThenHoldTheLatest()
    {
        assertEquals("xxx.................", sent(20, 64, true));
        assertEquals("xxx...", sent(6, 128, true));

        assertEquals(bytes, heartbeats.takeHeld());
        assertNull(heartbeats.takeHeld());
    }

    @Test
    void shouldSendAllHeartbeatsWhileTheReceiverIsSilentAndShortlyAfterwards()
    {
        sent(10, 64, true);

        assertEquals(".............xxx", sent(16, 64, false));
        assertEquals("xxxxxxxxxxxx..", sent(14, 64, true));
    }

    @Test
    void shouldHoldNothingOnceTheStreamEnds()
    {
        sent(5, 64, true);

        frame.flags(DataHeaderFlyweight.BEGIN_END_AND_EOS_FLAGS);

        assertEquals("xxxxx", sent(5, 64, true));
        assertNull(heartbeats.takeHeld());
    }

    private String sent(final int count, final int termOffset, final boolean isAnswered)
    {
        final StringBuilder sent = new StringBuilder();
        for (int i = 1; i <= count; i++)
        {
            nowNs += TimeUnit.MILLISECONDS.toNanos(100);
            sent.append(heartbeats.hold(frame.termOffset(termOffset), nowNs) ? '.' : 'x');
            if (isAnswered && i % 10 == 0)
            {
                heartbeats.onStatusMessage(nowNs);
            }
        }
        return sent.toString();
    }
}

package io.muster.node.thread;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

class StreamHeartbeatsTest
{
    private final StreamHeartbeats heartbeats = new StreamHeartbeats();

    @Test
    void shouldSendThreeHeartbeatsAfterEachMessageAndThenOneInTen()
    {
        assertEquals("xxx......x.........x....", sent(24, 64, true));
        assertEquals("xxx...", sent(6, 128, true));
    }

    @Test
    void shouldSendAllHeartbeatsWhileTheReceiverIsSilentAndShortlyAfterwards()
    {
        sent(10, 64, true);

        assertEquals(".....xxxxxxx", sent(12, 64, false));
        assertEquals("xxxxxxxx..", sent(10, 64, true));
    }

    private String sent(final int count, final int termOffset, final boolean isAnswered)
    {
        final StringBuilder sent = new StringBuilder();
        for (int i = 1; i <= count; i++)
        {
            sent.append(heartbeats.isNeeded(7, termOffset) ? 'x' : '.');
            if (isAnswered && i % 6 == 0)
            {
                heartbeats.onStatusMessage();
            }
        }
        return sent.toString();
    }
}

package io.muster.node.thread;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

class StreamHeartbeatsTest
{
    private final StreamHeartbeats heartbeats = new StreamHeartbeats();

    @Test
    void shouldSendThreeHeartbeatsAfterEachMessageAndThenOneInTen()
    {
        assertEquals("xxx......x.........x..", sent(22, 64, true));
        assertEquals("xxx...", sent(6, 128, true));
    }

    @Test
    void shouldSendAllHeartbeatsWhileTheReceiverIsSilentAndShortlyAfterwards()
    {
        sent(10, 64, true);

        assertEquals("...xxxxxxxxx", sent(12, 64, false));
        assertEquals("xxxx..", sent(6, 64, true));
    }

    private String sent(final int count, final int termOffset, final boolean isAnswered)
    {
        final StringBuilder sent = new StringBuilder();
        for (int i = 1; i <= count; i++)
        {
            sent.append(heartbeats.isNeeded(7, termOffset) ? 'x' : '.');
            if (isAnswered && i % 2 == 0)
            {
                heartbeats.onStatusMessage();
            }
        }
        return sent.toString();
    }
}

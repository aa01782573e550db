package io.muster.node.thread;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

class StatusMessagesTest
{
    private final StatusMessages messages = new StatusMessages();

    @Test
    void shouldSendEachNewMessageThreeTimesAndThenOneInThree()
    {
        assertEquals("xxx..x..x.", sent(10, 1, 64, 4_096));
        assertEquals("xxx..", sent(5, 1, 128, 4_096));
        assertEquals("xxx..", sent(5, 1, 128, 8_192));
    }

    @Test
    void shouldCountEachStreamByItself()
    {
        assertEquals("xxx.", sent(4, 1, 64, 4_096));
        assertEquals("xxx.", sent(4, 2, 64, 4_096));
        assertEquals(".x", sent(2, 1, 64, 4_096));
    }

    private String sent(final int count, final int sessionId, final int termOffset, final int windowBytes)
    {
        final StringBuilder sent = new StringBuilder();
        for (int i = 0; i < count; i++)
        {
            sent.append(messages.isNeeded(sessionId, 9, 7, termOffset, windowBytes) ? 'x' : '.');
        }
        return sent.toString();
    }
}

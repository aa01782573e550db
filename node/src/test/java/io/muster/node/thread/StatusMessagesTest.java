package io.muster.node.thread;

import io.aeron.driver.media.ImageConnection;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class StatusMessagesTest
{
    private final List<Integer> offsets = new ArrayList<>();
    private final StatusMessages messages = new StatusMessages(
        (senders, sessionId, streamId, termId, termOffset, windowBytes) -> offsets.add(termOffset));

    @Test
    void shouldSendAMessageThatOpensTheWindowThreeTimes()
    {
        assertEquals("xxx...", sent(6, 1, 64, 4_096));
        assertEquals("..", sent(2, 1, 576, 4_096));
        assertEquals("xxx..", sent(5, 1, 608, 4_096));
        assertEquals("xxx..", sent(5, 1, 608, 8_192));
    }

    @Test
    void shouldSendTheLatestHeldMessageOnce()
    {
        sent(5, 1, 64, 4_096);
        sent(1, 1, 128, 4_096);

        messages.sendHeld();
        messages.sendHeld();

        assertEquals(List.of(64, 64, 64, 128), offsets);
    }

    @Test
    void shouldAnswerASenderThatKeepsSending()
    {
        sent(3, 1, 64, 4_096);
        messages.onPacket(1, 9);
        messages.onPacket(1, 9);
        assertEquals(".", sent(1, 1, 64, 4_096));

        messages.onPacket(1, 9);

        assertEquals("x.", sent(2, 1, 64, 4_096));
    }

    @Test
    void shouldCountEachStreamByItselfAndFromItsNewBeginning()
    {
        assertEquals("xxx.", sent(4, 1, 64, 4_096));
        assertEquals("xxx.", sent(4, 2, 64, 4_096));

        messages.forget(2, 9);

        assertEquals(".", sent(1, 1, 64, 4_096));
        assertEquals("xxx.", sent(4, 2, 64, 4_096));
    }

    private String sent(final int count, final int sessionId, final int termOffset, final int windowBytes)
    {
        final StringBuilder sent = new StringBuilder();
        for (int i = 0; i < count; i++)
        {
            final int before = offsets.size();
            messages.offer(new ImageConnection[0], sessionId, 9, 7, termOffset, windowBytes);
            sent.append(offsets.size() > before ? 'x' : '.');
        }
        return sent.toString();
    }
}

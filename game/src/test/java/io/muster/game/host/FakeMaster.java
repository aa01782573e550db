package io.muster.game.host;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.game.worker.TestMessages;
import io.muster.game.worker.MessageSummary;
import io.muster.node.link.LinkListener;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.List;

/** A fake master that sends the events of a test and records commands. */
final class FakeMaster implements MasterPort
{
    final TestMessages messages = new TestMessages();
    final List<String> received = new ArrayList<>();
    LinkListener listener;
    boolean isFull;
    boolean discardsCommands;
    boolean isClosed;

    MasterPort join(final LinkListener newListener)
    {
        listener = newListener;
        return this;
    }

    /** Sends the event that was just written to {@link #messages}. */
    void sendEvent(final int length)
    {
        final int templateId = new MessageHeaderDecoder().wrap(messages.buffer, 0).templateId();
        listener.onEvent(templateId, messages.buffer, 0, length);
    }

    @Override
    public int poll(final long nowNs)
    {
        return 0;
    }

    @Override
    public boolean send(final DirectBuffer buffer, final int offset, final int length)
    {
        if (!isFull && !discardsCommands)
        {
            received.add(MessageSummary.of(buffer, offset));
        }
        return !isFull;
    }

    @Override
    public void close()
    {
        isClosed = true;
    }
}

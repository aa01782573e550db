package io.muster.world.link;

import io.aeron.logbuffer.FragmentHandler;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;

/** A backend that keeps the commands and packets of an outbox. */
public record SentMessages(List<DirectBuffer> messages) implements WorldBackend
{
    /** Flushes an outbox, and returns what it has sent. */
    public static List<DirectBuffer> of(final Outbox outbox)
    {
        final SentMessages sent = new SentMessages(new ArrayList<>());
        outbox.flush(sent);
        return sent.messages;
    }

    @Override
    public boolean sendCommand(final DirectBuffer buffer, final int offset, final int length)
    {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return messages.add(new UnsafeBuffer(bytes));
    }

    @Override
    public void sendPacket(final int nodeId, final DirectBuffer buffer, final int length)
    {
        sendCommand(buffer, 0, length);
    }

    @Override
    public int poll(final long nowNs, final FragmentHandler packets)
    {
        return 0;
    }

    @Override
    public void onPeerUp(final int nodeId, final String playEndpoint)
    {
    }

    @Override
    public void onPeerGone(final int nodeId)
    {
    }

    @Override
    public void close()
    {
    }
}

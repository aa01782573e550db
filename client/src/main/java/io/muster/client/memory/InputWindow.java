package io.muster.client.memory;

import org.agrona.DirectBuffer;

/**
 * The unacknowledged inputs of a seat.
 *
 * @deprecated Use {@link io.muster.client.state.InputWindow}.
 */
@Deprecated
public final class InputWindow
{
    private final io.muster.client.state.InputWindow window;

    public InputWindow(final int inputsMax, final int bytesMax)
    {
        this(new io.muster.client.state.InputWindow(inputsMax, bytesMax));
    }

    InputWindow(final io.muster.client.state.InputWindow window)
    {
        this.window = window;
    }

    public void clear()
    {
        window.clear();
    }

    public long add(final DirectBuffer payload, final int offset, final int length)
    {
        return window.add(payload, offset, length);
    }

    public boolean ack(final long inputSeq)
    {
        return window.ack(inputSeq);
    }

    public long ackedSeq()
    {
        return window.ackedSeq();
    }

    public long lastSeq()
    {
        return window.lastSeq();
    }

    public DirectBuffer buffer()
    {
        return window.buffer();
    }

    public int offset(final long inputSeq)
    {
        return window.offset(inputSeq);
    }

    public int length(final long inputSeq)
    {
        return window.length(inputSeq);
    }
}

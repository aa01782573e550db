package io.muster.client;

import io.muster.client.wire.FrameListener;
import org.agrona.DirectBuffer;

/** Calls a listener for frames, and passes its exceptions to {@link CallbackFailures}. Allocates nothing. */
record GuardedFrameListener(FrameListener listener, CallbackFailures failures) implements FrameListener
{
    @Override
    public void onSent(final int templateId, final long seq, final long nowNs)
    {
        try
        {
            listener.onSent(templateId, seq, nowNs);
        }
        catch (final Throwable failure)
        {
            failures.add(failure);
        }
    }

    @Override
    public void onReceived(final int templateId, final DirectBuffer frame, final long nowNs)
    {
        try
        {
            listener.onReceived(templateId, frame, nowNs);
        }
        catch (final Throwable failure)
        {
            failures.add(failure);
        }
    }
}

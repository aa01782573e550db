package io.muster.client.wire;

import org.agrona.DirectBuffer;

/**
 * The earlier name of the listener for frames.
 *
 * @deprecated Use {@link FrameListener}.
 */
@Deprecated
public interface FrameTap extends FrameListener
{
    @Override
    void onSent(int templateId, long seq, long nowNs);

    @Override
    void onReceived(int templateId, DirectBuffer frame, long nowNs);
}
